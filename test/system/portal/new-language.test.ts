/**
 * Tests docs/contributors/translating.md by following it in a copy of the sources. The new pseudo-language wraps each
 * English text in guillemets.
 */
import { execFile } from "node:child_process";
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { mapValues, readCatalog } from "#shared/catalog-files";
import { textOfPdf } from "../../support/documents.ts";
import { openChromium } from "../../support/fixtures/chromium.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { copy, newPage } = await setUp(async (defer) => {
  const copy = await mkdtemp(join(tmpdir(), "residents-language-"));
  defer(() => rm(copy, { recursive: true, force: true }));
  const filter = (path: string) => !path.endsWith("portal/built");
  for (const name of [
    "portal",
    "services",
    "cli",
    "scripts",
    "package.json",
    "tsconfig.json",
  ])
    await cp(join(ROOT, name), join(copy, name), { recursive: true, filter });
  for (const name of ["node_modules", "mixins", "clients", "docs"])
    await symlink(join(ROOT, name), join(copy, name));

  for (const folder of ["portal/locales", "services/shared/locales"]) {
    // The formats are left out, to test that English is used as the fallback.
    const { formats: _, ...english } = readCatalog(join(copy, folder), "en");
    const pseudo = mapValues(english, (texts) => mapValues(texts, (text) => `«${text}»`));
    await writeFile(join(copy, folder, "eo.json"), JSON.stringify(pseudo));
  }
  const list = join(copy, "services/shared/languages.ts");
  await writeFile(
    list,
    (await readFile(list, "utf8")).replace("} as const", 'eo: "Pseudo",\n$&'),
  );
  return { copy, newPage: await openChromium(defer) };
});

const node = async (...args: string[]) =>
  (await promisify(execFile)(process.execPath, args, { cwd: copy })).stdout;

it("a newly added translation is accepted by the API, and used in e-mails and PDFs", async () => {
  const program = `
    import { LanguageSchema } from "./services/billing/documents/invoices/schemas.ts";
    import { renderStatement } from "./services/billing/sources/payouts/statement.ts";
    import { renderPreviewMarkdown } from "./services/notifications/templates/preview.ts";
    const pdf = await renderStatement({ earnings: [], from: null, to: new Date("2027-03-01T12:00Z"), language: "eo" });
    console.log(JSON.stringify([JSON.stringify(LanguageSchema), renderPreviewMarkdown("eo"), pdf.toString("base64")]));`;
  const [schema, mails, pdf] = JSON.parse(
    await node("--input-type=module", "-e", program),
  );
  expect(schema).toContain('"eo"');
  expect(mails).toContain("«Hello Olga,»");
  expect(mails.match(/```text\n[^«].*/g)).toBeNull();
  expect(await textOfPdf(Buffer.from(pdf, "base64"))).toContain("«Until 1 Mar 2027»");
});

describeInChromium("the portal", () => {
  it("the portal uses a newly added translation, and downloads other languages only when they are chosen", async () => {
    await node("scripts/build-portal.ts");
    const page = await newPage({ locale: "eo", serviceWorkers: "block" });
    const loaded = new Set<string>();
    await page.route("**", (route) => {
      const name = route.request().url().split("/").at(-1) || "index.html";
      if (name.startsWith("texts.")) loaded.add(name.split(".")[1]);
      return route.fulfill(
        name === "demo.json" ? { json: [] } : { path: join(copy, "portal/built", name) },
      );
    });
    await page.goto("http://portal.test/app/");
    await page.getByRole("button", { name: "«Log in»" }).waitFor();
    await page.getByRole("button", { name: "Pseudo", pressed: true }).waitFor();
    expect([...loaded]).toEqual(["eo"]);
    await page.getByRole("button", { name: "Deutsch" }).click();
    await page.getByRole("button", { name: "Anmelden", exact: true }).waitFor();
    expect([...loaded]).toEqual(["eo", "de"]);
  });
});
