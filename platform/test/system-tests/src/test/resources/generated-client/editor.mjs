// Opens the files in its arguments in yaml-language-server, as an editor does, and prints what that marks.
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { createMessageConnection } from "vscode-jsonrpc/node.js";

const server = spawn("node_modules/.bin/yaml-language-server", ["--stdio"]);
const editor = createMessageConnection(server.stdout, server.stdin);
const offline = { validate: true, schemaStore: { enable: false }, kubernetesCRDStore: { enable: false } };
const waiting = new Map();
editor.onRequest((method, asked) => asked?.items?.map(item => item.section === "yaml" ? offline : {}) ?? null);
editor.onNotification("textDocument/publishDiagnostics", ({ uri, diagnostics }) => waiting.get(uri)?.(diagnostics));
editor.listen();
await editor.sendRequest("initialize", { processId: process.pid, rootUri: null, capabilities: { workspace: { configuration: true } } });
await editor.sendNotification("initialized", {});

for (const file of process.argv.slice(2)) {
  const uri = pathToFileURL(file).href;
  const marks = new Promise(resolve => waiting.set(uri, resolve));
  await editor.sendNotification("textDocument/didOpen", { textDocument: { uri, languageId: "yaml", version: 1, text: readFileSync(file, "utf8") } });
  (await marks).forEach(mark => console.log(`${file}: ${mark.message}`));
}
server.kill();
