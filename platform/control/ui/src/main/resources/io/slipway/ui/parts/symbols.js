// A symbol for a package, chosen by its tags. Images of repositories are not loaded: they would tell others who looks.
import { html } from 'htm/preact';

const BOX = 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9';

/** The first that fits is taken. */
const BY_TAGS = [
  ['chart metrics monitoring', 'M4 4v16h16M8 15l4-5 3 3 5-7'],
  ['database sql nosql storage', 'M5 6a7 3 0 0 0 14 0A7 3 0 0 0 5 6v12a7 3 0 0 0 14 0V6M5 12a7 3 0 0 0 14 0'],
  ['streaming messaging broker', 'M3 7h13M3 12h18M3 17h13M17 8l4 4-4 4'],
  ['ci build', 'M4 12a8 8 0 1 0 16 0 8 8 0 0 0-16 0M8 12l3 3 5-6'],
  ['loadbalancer proxy', 'M3 12h18M9 12l5-7h7M9 12l5 7h7'],
  ['analytics batch', 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z'],
];

export function PackageSymbol({ tags }) {
  const [, path = BOX] = BY_TAGS.find(([names]) => names.split(' ').some(name => tags.includes(name))) ?? [];
  return html`<svg class="symbol" viewBox="0 0 24 24" aria-hidden="true"><path d=${path} /></svg>`;
}
