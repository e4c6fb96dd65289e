// The search of the manual. It reads the text of all sections when somebody first types.
const { root } = document.documentElement.dataset;
const [field, results, article] = ['#search', '#results', 'article'].map(name => document.querySelector(name));
const SHOWN = 30;
let loaded;

const element = (name, properties, ...children) => {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
};

const load = () => new Promise((onload, onerror) => {
  document.head.append(element('script', { src: `${root}sections.js`, onload, onerror }));
}).then(() => window.manualSections.map(([address, page, heading, text]) => ({
  address, page, heading, text, lower: [page, heading, text].map(part => part.toLowerCase()),
})));

/** 0 unless the section has every word. Headings count more than text, and guides more than the rest. */
function score({ address, lower: [page, heading, text] }, words) {
  const points = words.map(word => (heading.includes(word) ? 8 : 0) + (page.includes(word) ? 3 : 0)
    + Math.min(3, text.split(word).length - 1));
  if (points.includes(0)) return 0;
  const phrase = words.join(' ');
  const bonus = (heading === phrase ? 20 : 0) + (words.length > 1 && text.includes(phrase) ? 8 : 0);
  return (points.reduce((sum, one) => sum + one) + bonus) * (/^(reference|develop|changelog)/.test(address) ? 1 : 2);
}

function hit({ address, page, heading, text, lower }, words) {
  const from = Math.max(0, lower[2].indexOf(words[0]) - 60);
  return element('li', {},
    element('a', { href: root + address }, page === heading ? page : `${page} › ${heading}`),
    element('small', {}, `${from ? '…' : ''}${text.slice(from, from + 200)}…`));
}

async function search() {
  const sections = await (loaded ??= load()).catch(() => { loaded = undefined; });
  // The manual has no contractions.
  const words = field.value.toLowerCase().replace(/\w+n['’]t\b/g, 'not').split(/\s+/).filter(Boolean);
  results.hidden = words.length === 0;
  article.hidden = !results.hidden;
  if (results.hidden) return;
  const found = (sections ?? []).map(section => [score(section, words), section]).filter(([points]) => points > 0);
  const best = found.sort(([one], [other]) => other - one).slice(0, SHOWN);
  const count = found.length === 1 ? '1 section has' : `${found.length} sections have`;
  results.replaceChildren(
    element('p', {}, sections ? `${count} all these words.` : 'The search cannot be loaded; reload the page.'),
    element('ol', {}, ...best.map(([, section]) => hit(section, words))));
  scrollTo(0, 0);
}

function leave() {
  field.value = '';
  results.hidden = true;
  article.hidden = false;
}

field.addEventListener('input', search);
field.addEventListener('keydown', ({ key }) => key === 'Enter' && results.querySelector('a')?.click());
// A link to a section of this page loads nothing, so the page has to be shown again.
document.addEventListener('click', ({ target, ctrlKey, metaKey }) => {
  if (target.closest('a') && !ctrlKey && !metaKey) leave();
});
document.addEventListener('keydown', event => {
  if (event.key === '/' && event.target !== field) {
    event.preventDefault();
    field.focus();
  }
});

if (location.protocol !== 'file:' && new URL(root || '.', location.href).pathname === '/docs/') {
  document.querySelector('#cluster').hidden = false;
}
