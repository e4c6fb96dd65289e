// Compares two texts line by line.
const CONTEXT = 3;

/** Above this product of their lengths, the parts between the first and the last change count as replaced. */
const CELLS_MAX = 4_000_000;

const marked = (sign, lines) => lines.map(text => ({ sign, text }));

/** By their longest common subsequence. */
function aligned(a, b) {
  if (a.length * b.length > CELLS_MAX) return [...marked('-', a), ...marked('+', b)];
  const common = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      common[i][j] = a[i] === b[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
    }
  }
  const lines = [];
  let [i, j] = [0, 0];
  while (i < a.length && j < b.length) {
    const sign = a[i] === b[j] ? ' ' : common[i + 1][j] >= common[i][j + 1] ? '-' : '+';
    lines.push({ sign, text: sign === '+' ? b[j] : a[i] });
    if (sign !== '+') i++;
    if (sign !== '-') j++;
  }
  return [...lines, ...marked('-', a.slice(i)), ...marked('+', b.slice(j))];
}

/** The changed lines with those around them, each with `sign` and `text`. Three dots stand for the others. */
export function changedLines(before, after) {
  const [a, b] = [before.split('\n'), after.split('\n')];
  const shorter = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shorter && a[head] === b[head]) head++;
  while (head + tail < shorter && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  const middle = aligned(a.slice(head, a.length - tail), b.slice(head, b.length - tail));
  const all = [...marked(' ', a.slice(0, head)), ...middle, ...marked(' ', a.slice(a.length - tail))];
  const shown = i => all.slice(Math.max(0, i - CONTEXT), i + CONTEXT + 1).some(line => line.sign !== ' ');
  return all.flatMap((line, i) => (shown(i) ? [line] : marked(' ', i === 0 || shown(i - 1) ? ['…'] : [])));
}
