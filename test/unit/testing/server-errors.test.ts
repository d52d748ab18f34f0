/** Tests the guard that fails a test if the API returned a 5xx status that the test has not allowed. */
import { once } from "node:events";
import { createServer, get } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, expect, it } from "@jest/globals";
import { allowServerErrors, endTest } from "../../support/server-errors.ts";

const server = createServer(({ url = "" }, response) =>
  response.writeHead(Number(url.slice(-3))).end(),
).listen(0, "127.0.0.1");
await once(server, "listening");
afterAll(() => void server.close());
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

it("allowServerErrors permits only the given status, and only in the current test", async () => {
  allowServerErrors(503);
  for (const path of ["/api/v1/404", "/api/v1/503", "/a-provider/502", "/api/v1/500"])
    await fetch(url + path);
  expect(endTest).toThrow(/^GET \/api\/v1\/500 answered 500\. If/);
  await fetch(`${url}/api/v1/503`);
  expect(endTest).toThrow("answered 503");
});

it("the guard against unexpected 5xx responses also covers node:http clients", async () => {
  const [response] = await once(get(`${url}/api/v1/500`), "response");
  await once(response.resume(), "end");
  expect(endTest).toThrow("answered 500");
});
