// Pages about the services that a package has installed.
import { html } from 'htm/preact';
import { OVERVIEW, withQuery } from '../core/api.js';
import { useData } from '../core/data.js';
import { links } from '../core/router.js';
import { Card, Empty, Loaded } from './basics.js';

/** Calls its child with the rows of the package's services. Without any, it shows `none` and leads to the package. */
export function OfPackage({ name, none, children }) {
  const path = withQuery(`${OVERVIEW}/services`, { label: `DCOS_PACKAGE_NAME==${name}`, limit: 200 });
  return html`
    <${Loaded} state=${useData(path, { watch: { services: '*' } })}>${({ items }) => (items.length ? children(items) : html`
      <${Card}><${Empty}>${none} See the package <a href=${links.package(name)}>${name}</a>.<//><//>`)}
    <//>`;
}
