// Runs a canary release with types that are generated from the cluster's OpenAPI description.
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

declare const process: { env: Record<string, string> };
type Release = components["schemas"]["ReleaseView"];

const api = createClient<paths>({
  baseUrl: process.env.SLIPWAY_URL,
  headers: { Authorization: `Bearer ${process.env.SLIPWAY_TOKEN}` },
});

async function start(version: string, policy: components["schemas"]["NewRelease"]): Promise<string> {
  const app = { id: "/shop/web", cmd: "sleep 3600", cpus: 0.1, mem: 32, env: { VERSION: version } };
  const { data, error } = await api.POST("/slipway/v1/releases", { body: { apps: [app], minRunningSeconds: 0, ...policy } });
  if (!data || !("id" in data)) throw new Error(error?.message);
  return data.id;
}

async function until(id: string, reached: (release: Release) => boolean): Promise<Release> {
  for (;;) {
    const { data, error } = await api.GET("/slipway/v1/releases/{id}", { params: { path: { id } } });
    if (!data) throw new Error(error.message);
    if (data.ended || reached(data)) return data;
    await new Promise(resolve => setTimeout(resolve, 200));
  }
}

await until(await start("1", {}), release => release.ended);
const id = await start("2", { strategy: "canary", steps: [{ weight: 10, approval: true }], checks: [], keepOldSeconds: 0 });
console.log("held at", (await until(id, release => release.stage?.phase === "holding")).stage?.weight);
const promoted = await api.POST("/slipway/v1/releases/{id}/promote", { params: { path: { id }, query: { full: true } } });
if (promoted.error) throw new Error(promoted.error.message);
console.log("release is", (await until(id, release => release.ended)).state);
const { data } = await api.GET("/v2/apps/{id}", { params: { path: { id: "/shop/web" } } });
console.log("version", data?.app?.env?.VERSION);
