import { existsSync, readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import { startTill } from "../../proof/world/paying.ts";
import { ADMIN, createProductWorld } from "../../proof/world/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { expectTour } from "../support/fixtures/tour.ts";

const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
const packageJson = JSON.parse(
  readFileSync(new URL("../../package.json", import.meta.url), "utf8"),
);

const till = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startTill(world);
  defer(() => till.close());
  return till;
});

describe("README", () => {
  it("its tour does what it says", async () => {
    await expectTour({ API: `${till.rest.url}/api/v1`, ADMIN_PASSWORD: ADMIN.password });
  });

  it("names commands and files that exist", () => {
    const scripts = [...readme.matchAll(/npm run ([a-z:]+)/g)].map(
      (match) => match[1] as string,
    );
    for (const script of scripts)
      expect(Object.keys(packageJson.scripts)).toContain(script);
    const links = [...readme.matchAll(/\]\((?!http)([^)#]+)\)/g)].map(
      (match) => match[1] as string,
    );
    for (const link of links)
      expect(existsSync(new URL(`../../${link}`, import.meta.url))).toBe(true);
  });
});
