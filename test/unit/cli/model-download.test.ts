/** Tests downloading the language model, from a local mock of the model hub. */
import { hash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, it } from "@jest/globals";
import { download } from "../../../cli/model/hub.ts";
import { installModel } from "../../../cli/model/install.ts";

const file = { name: "weights", bytes: 6, sha256: hash("sha256", "abcdef") };
const folder = mkdtempSync(join(tmpdir(), "model-"));
const path = join(folder, file.name);
let handleRequest: RequestListener;
const hub = createServer((request, response) => handleRequest(request, response)).listen(
  0,
  "127.0.0.1",
);
await once(hub, "listening");
const HF_ENDPOINT = `http://127.0.0.1:${(hub.address() as AddressInfo).port}/`;

afterEach(() => rmSync(path, { force: true }));
afterAll(() => {
  hub.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

it.each([
  [206, "def"],
  [200, "abcdef"],
])(
  "completes a partial download if the download server responds with %d",
  async (status, body) => {
    writeFileSync(path, "abc");
    let requestHeaders = {};
    handleRequest = ({ headers }, response) => {
      requestHeaders = headers;
      response.writeHead(status).end(body);
    };
    await download(file, folder, { HF_ENDPOINT, HF_TOKEN: "token" });
    expect(requestHeaders).toMatchObject({
      range: "bytes=3-",
      authorization: "Bearer token",
    });
    expect(readFileSync(path, "utf8")).toBe("abcdef");
  },
);

it.each<[string, RequestListener, object]>([
  ["wrong checksum", (_, response) => response.end("abcxyz"), {}],
  ["answered 404", (_, response) => response.writeHead(404).end(), {}],
  ["nothing came", () => {}, { HF_HUB_DOWNLOAD_TIMEOUT: "0.05" }],
  ["HF_HUB_OFFLINE is set", () => {}, { HF_HUB_OFFLINE: "1" }],
])("a failed download leaves no file and reports: %s", async (reason, listener, env) => {
  handleRequest = listener;
  await expect(download(file, folder, { HF_ENDPOINT, ...env })).rejects.toThrow(reason);
  expect(readdirSync(folder)).toEqual([]);
});

it("rejects installing from a folder that lacks the model's files", async () => {
  await expect(installModel(join(folder, "model"), folder)).rejects.toThrow(
    "tokenizer.json is missing",
  );
  expect(readdirSync(folder)).toEqual([]);
});
