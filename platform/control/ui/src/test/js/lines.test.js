import assert from 'node:assert/strict';
import test from 'node:test';
import { chartsOf, comparisonOf } from '../../main/resources/io/slipway/ui/core/lines.js';

test('what was never measured has no chart and no line', () => {
  const charts = chartsOf({ id: '/web', series: { ready: [1, null], unmeasured: [0, null] } });
  assert.deepEqual(charts.map(chart => [chart.title, ...chart.lines.map(line => line.name)]), [['Instances', 'Ready']]);
});

test('a canary is compared per instance, and gaps stay gaps', () => {
  const [{ lines }] = comparisonOf({ old: { cpus: [2, null], running: [4, 4] }, series: { cpus: [0, 1], running: [0, 1] } });
  assert.deepEqual(lines.map(line => line.values), [[0.5, null], [null, 1]]);
});
