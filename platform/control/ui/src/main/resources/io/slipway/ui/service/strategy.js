// How an edited definition replaces the running one: always by a release.
import { html } from 'htm/preact';
import { exchange, withQuery } from '../core/api.js';
import { Card } from '../parts/basics.js';

const KINDS = {
  '': ['From the definition', 'Its field "release" decides. Without one, it is a rolling release.'],
  rolling: ['Rolling release',
    'Instances are replaced. If the new version fails, the old one returns, unless the service writes to a volume.'],
  canary: ['Canary', 'A few new instances get a share of the requests first.'],
  'blue-green': ['Blue-green', 'All new instances start beside the old ones, and then get all requests.'],
};

export const AS_DEFINED = { kind: '', weight: 10, approval: true, checked: true };

const isStaged = ({ kind }) => kind === 'canary' || kind === 'blue-green';

/** Sends the release of a reading. A chosen strategy replaces that of the definition, with its steps and checks. */
export function release({ release: defined, parameters }, how, { force, dryRun, headers, signal }) {
  const step = how.kind === 'canary' ? { weight: Number(how.weight) } : { weight: 0 };
  const stages = isStaged(how) && {
    steps: [{ ...step, approval: how.approval, holdSeconds: how.approval || how.kind !== 'canary' ? 0 : 60 }],
    ...(!how.checked && { checks: [] }),
  };
  const { apps, jobs, timeoutSeconds, maxFailures, autoRollback } = defined;
  const body = how.kind ? { apps, jobs, timeoutSeconds, maxFailures, strategy: how.kind, autoRollback, ...stages } : defined;
  return exchange('POST', withQuery('/slipway/v1/releases', { ...parameters, force, dryRun }), { body, headers, signal });
}

export function Strategy({ how, onChange }) {
  const set = (name, property = 'value') => event => onChange({ ...how, [name]: event.target[property] });
  const check = (name, label, help) => html`
    <label class="check">
      <input type="checkbox" checked=${how[name]} onChange=${set(name, 'checked')} /><span>${label}</span><small>${help}</small>
    </label>`;
  return html`
    <${Card} title="Rollout">
      <div class="release">
        <label class="field">
          <span>Strategy</span>
          <select value=${how.kind} onChange=${set('kind')}>
            ${Object.entries(KINDS).map(([kind, [name]]) => html`<option value=${kind}>${name}</option>`)}
          </select>
          <small>${KINDS[how.kind][1]}</small>
        </label>
        ${how.kind === 'canary' && html`
          <label class="field">
            <span>Share of requests, in %</span>
            <input type="number" min="1" max="99" required value=${how.weight} onInput=${set('weight')} />
          </label>`}
        ${isStaged(how) && html`
          ${check('approval', 'Wait for approval', 'Otherwise it goes on by itself, a canary after a minute.')}
          ${check('checked', 'Compare error rates', 'It needs HTTP requests through edge or the API port.')}`}
      </div>
    <//>`;
}
