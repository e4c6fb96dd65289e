// Whether definitions fit into the cluster, by the placement that `slipway capacity -f` uses.
import { html } from 'htm/preact';
import { exchange } from '../core/api.js';
import { sentence } from '../core/format.js';
import { Note } from './basics.js';

export const CAPACITY = '/slipway/v1/capacity';

export const forecast = async (body, signal) => (await exchange('POST', `${CAPACITY}/fit`, { body, signal })).data.workloads;

export const isProblem = fit => !fit.fits || Object.keys(fit.preempts).length > 0;

export const Fits = ({ of }) => of.map(fit => {
  const text = `${fit.summary}.${fit.reasons.length > 0 ? ` ${sentence(fit.reasons[0])}.` : ''}`;
  return isProblem(fit) ? html`<${Note} kind="wait">${text}<//>` : html`<div>${text}</div>`;
});
