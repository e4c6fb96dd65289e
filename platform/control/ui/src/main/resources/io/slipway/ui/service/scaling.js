// The field for a new number of instances, with the forecast whether they fit.
import { html } from 'htm/preact';
import { useState } from 'preact/hooks';
import { useData } from '../core/data.js';
import { Input } from '../parts/actions.js';
import { Fits, forecast } from '../parts/forecast.js';
import { definition, withInstances } from './operations.js';

const TYPING_MS = 250;

/** With `autoscale`, the number would only be a start value. */
async function scaled(service, instances, signal) {
  const { autoscale, ...fixed } = await definition(service, service.version, signal);
  return withInstances({ ...service, instances, ended: 0 }, fixed);
}

export function InstancesInput({ services, ...field }) {
  const [instances, setInstances] = useState(0);
  const growing = services.filter(service => Number.isInteger(instances) && instances > service.instances);
  const load = async signal => {
    await new Promise(typed => setTimeout(typed, TYPING_MS));
    return forecast(await Promise.all(growing.map(service => scaled(service, instances, signal))), signal);
  };
  const { data } = useData(growing.length ? `fit ${instances}` : null, { load, once: true });
  return html`
    <${Input} name="instances" type="number" min="0" required ...${field}
      onInput=${event => setInstances(Number(event.target.value))} />
    <div aria-live="polite">${data && html`<${Fits} of=${data} />`}</div>`;
}
