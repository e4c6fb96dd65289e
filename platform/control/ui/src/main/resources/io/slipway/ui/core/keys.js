// Keyboard shortcuts. An element with `data-key` is clicked by its key, so a page only has those of its actions.
import { go } from './router.js';
import { settings } from './store.js';

const PAGES = { d: '', s: 'services', r: 'releases', n: 'nodes', p: 'packages', j: 'jobs' };
const PAIR_MS = 1500;

export const SHORTCUTS = [
  ['/', 'Search'], ['?', 'This help'],
  ['g d', 'Dashboard'], ['g s', 'Services'], ['g r', 'Releases'], ['g n', 'Nodes'], ['g p', 'Catalogue'], ['g j', 'Jobs'],
  ['c', 'Create'], ['e', 'Edit'], ['l', 'Logs'], ['j', 'Next row'], ['k', 'Previous row'],
  ['Enter', 'Open the row'], ['Esc', 'Close a dialog'], ['Ctrl Enter', 'Send a form'],
];

function moveInRows(step) {
  const rows = [...document.querySelectorAll('main tbody tr')].filter(row => row.querySelector('a'));
  const at = rows.findIndex(row => row.contains(document.activeElement));
  rows[Math.max(0, Math.min(rows.length - 1, at + step))]?.querySelector('a').focus();
}

export function startKeys() {
  let pairUntil = 0;
  document.addEventListener('keydown', event => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) event.target.closest?.('form')?.requestSubmit();
    const typing = event.target.closest?.('input:not([type=checkbox]), textarea, select, dialog');
    if (typing || event.ctrlKey || event.metaKey || event.altKey || settings.read('keys') === 'off') return;
    const second = event.timeStamp < pairUntil;
    pairUntil = event.key === 'g' ? event.timeStamp + PAIR_MS : 0;
    const element = [...document.querySelectorAll('[data-key]')].find(one => one.dataset.key === event.key);
    if (second && Object.hasOwn(PAGES, event.key)) go(`/ui/${PAGES[event.key]}`);
    else if (event.key === 'j' || event.key === 'k') moveInRows(event.key === 'j' ? 1 : -1);
    else if (element) element.click();
    else return;
    event.preventDefault();
  });
}
