// Splits a line of a log into coloured parts.
/* eslint-disable no-control-regex -- escape sequences are what this reads */

/**
 * The parts of a line, each with its `text` and `style`. Escape sequences other than colours are dropped, and a carriage
 * return is shown as a sign: logged input must not hide the text before it.
 */
export function colours(line) {
  const parts = [];
  let [colour, bold] = ['', ''];
  const shown = line.replace(/\r+$/, '').replaceAll('\r', '␍');
  for (const [, codes, command, text] of shown.matchAll(/\x1b\[([\d;?]*)([A-Za-z])|([^\x1b]+)/g)) {
    if (text) parts.push({ text, style: `${colour} ${bold}`.trim() });
    const simple = command === 'm' ? codes.replace(/\b[34]8;(5;\d+|2;\d+;\d+;\d+)/g, '99').split(';') : [];
    for (const code of simple.map(Number)) {
      if (code === 0 || code === 39) colour = '';
      if (code === 0 || code === 22) bold = '';
      if (code === 1) bold = 'bold';
      if ((code >= 30 && code <= 37) || (code >= 90 && code <= 97)) colour = `c${code % 10}`;
    }
  }
  return parts;
}
