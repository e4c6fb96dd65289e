// Searches output on the agents, and follows what they find.
import { useEffect, useRef, useState } from 'preact/hooks';
import { exchange, get, withQuery } from './api.js';

const PATH = '/slipway/v1/logs';
const PERIOD_MS = 1000;
/** Each search reaches all agents, so it waits until the typing has stopped. */
const TYPING_MS = 400;
const CHARACTERS_MAX = 2_000_000;
const GAPS_MAX = 30;
/** The most lines in an answer. */
export const LINES_MAX = 10_000;

export const keyOf = line => `${line.task} ${line.stream} ${line.position}`;

function newest(lines, limit) {
  let characters = 0;
  return lines.slice(-limit).toReversed().filter(line => (characters += line.text.length) <= CHARACTERS_MAX).toReversed();
}

/** The state after new lines. An unfinished line is replaced; what was not searched stays so. */
function continued(state, page, limit) {
  const all = [...new Map([...state.lines, ...page.lines].map(line => [keyOf(line), line])).values()];
  const lines = page.lines.length ? newest(all, limit) : state.lines;
  const lasting = state.unsearched.filter(gap => !gap.passing);
  const fresh = page.unsearched
    .filter(gap => !lasting.some(known => known.node === gap.node && known.cause === gap.cause))
    .map(gap => ({ ...gap, passing: gap.cause !== 'deleted' }));
  return {
    lines,
    more: state.more || lines.length < all.length,
    tasks: Math.max(state.tasks, page.tasks),
    unsearched: [...lasting, ...fresh].slice(0, GAPS_MAX),
    cursor: page.cursor,
  };
}

/** If more is written than the page can take, it starts again with the newest lines. */
async function next(state, search, signal) {
  const path = withQuery(PATH, { ...search, limit: LINES_MAX });
  const page = state.cursor && (await exchange('POST', path, { body: state.cursor, signal })).data;
  return page && !page.more ? continued(state, page, search.limit) : get(withQuery(PATH, search), signal);
}

/** Returns the fields of the answer to `search`, kept current while `following`, and the last `error`. */
export function useLines(search, following) {
  const [shown, setShown] = useState({});
  const follows = useRef();
  follows.current = following && !search.until;
  const key = JSON.stringify(search);
  useEffect(() => {
    const ended = new AbortController();
    let state = {};
    let timer;
    const round = async () => {
      if (!state.lines || (follows.current && !document.hidden)) {
        state = await next(state, search, ended.signal).catch(error => ({ ...state, error }));
        if (!ended.signal.aborted) setShown({ ...state, key });
      }
      if (!ended.signal.aborted && ![400, 403].includes(state.error?.status)) timer = setTimeout(round, PERIOD_MS);
    };
    timer = setTimeout(round, search.grep ? TYPING_MS : 0);
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, [key]);
  return shown.key === key ? shown : {};
}
