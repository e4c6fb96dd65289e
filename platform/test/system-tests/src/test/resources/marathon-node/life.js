// The life of an app with an image, through npm's marathon-node. Arguments: the cluster's URL, the app as JSON.
const assert = require("assert");
const marathon = require("marathon-node")(process.argv[2]);
const app = JSON.parse(process.argv[3]);

async function settled() {
  while ((await marathon.deployments.getList()).length > 0) await new Promise(resolve => setTimeout(resolve, 200));
}

async function state() {
  await settled();
  const now = (await marathon.apps.getOne(app.id)).app;
  return [now.env.STEP, now.tasksRunning];
}

(async () => {
  const first = await marathon.apps.create(app);
  assert.deepStrictEqual(await state(), ["one", 1]);
  await marathon.apps.update(app.id, { env: { STEP: "two" } });
  assert.deepStrictEqual(await state(), ["two", 1]);
  await marathon.apps.update(app.id, { instances: 2 });
  assert.deepStrictEqual(await state(), ["two", 2]);
  await marathon.apps.update(app.id, { version: first.version });
  assert.deepStrictEqual(await state(), ["one", 1]);
  await marathon.apps.destroy(app.id);
  await settled();
  console.log("apps left: " + (await marathon.apps.getList()).apps.length);
})().catch(failure => {
  console.error(failure);
  process.exit(1);
});
