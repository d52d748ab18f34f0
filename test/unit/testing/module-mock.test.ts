/** Runs the example of a module mock in docs/contributors/testing.md. */
import { readFileSync } from "node:fs";
import { expect, it, jest } from "@jest/globals";

jest.unstable_mockModule("uuid", () => ({ v7: () => "id-1" }));
const { newId } = await import("#backbone/basics");

it("takes a new id from the package uuid", () => {
  expect(newId()).toBe("id-1");
});

it("the page shows this example", () => {
  const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
  const page = read("../../../docs/contributors/testing.md");
  const [, example] = /### Mocking a module.+?```ts\n(.+?)```/s.exec(page);
  expect(read(import.meta.url)).toContain(example);
});
