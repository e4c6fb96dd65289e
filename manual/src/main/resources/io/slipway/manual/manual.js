// The search of the manual. It loads its index and the text of all sections when somebody first types.
const { root } = document.documentElement.dataset;
const [field, results, article] = ['#search', '#results', 'article'].map(name => document.querySelector(name));
const SHOWN = 30;
let loaded;

const element = (name, properties, ...children) => {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
};

const script = name => new Promise((onload, onerror) => {
  document.head.append(element('script', { src: `${root}${name}.js`, onload, onerror }));
});

const load = () => Promise.all(['sections', 'index', 'search'].map(script))
  .then(() => window.manualSearch(window.manualIndex));

function hit([address, page, heading, text], stems) {
  const lower = text.toLowerCase();
  const from = Math.max(0, (stems.map(stem => lower.indexOf(stem)).find(at => at >= 0) ?? 0) - 60);
  return element('li', {},
    element('a', { href: root + address }, page === heading ? page : `${page} › ${heading}`),
    element('small', {}, `${from ? '…' : ''}${text.slice(from, from + 200)}…`));
}

async function search() {
  const rank = await (loaded ??= load()).catch(() => { loaded = undefined; });
  results.hidden = field.value.trim() === '';
  article.hidden = !results.hidden;
  if (results.hidden) return;
  const { stems, sections } = rank?.(field.value) ?? { sections: [] };
  const summary = sections.length ? 'These sections fit best.' : 'No section has these words.';
  results.replaceChildren(
    element('p', {}, rank ? summary : 'The search cannot be loaded; reload the page.'),
    element('ol', {}, ...sections.slice(0, SHOWN).map(number => hit(window.manualSections[number], stems))));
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
