/** Joins the code examples in the library's manual into runnable programs. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Returns the text of the library's README, followed by all pages of its manual.
 * @param folder the library's source folder
 */
export const readManual = (folder: string): string =>
  ["README.md", ...globSync("docs/*.md", { cwd: folder }).sort()]
    .map((page) => readFileSync(join(folder, page), "utf8"))
    .join("\n");

export function findExample(readme: string, text: string): string {
  const examples = [...readme.matchAll(/^```[jt]s\n(.*?)^```/gms)].map(
    ([, code]) => code,
  );
  const example = examples.find((code) => code?.includes(text));
  if (!example) throw new Error(`The library's manual has no example with ${text}.`);
  return example;
}

/**
 * Returns one program that combines four examples of the manual: the first program, the moleculer-db service, the
 * background job and the test. The program stops its broker at the end, so it exits.
 */
export function joinExamples(readme: string): string {
  const [head, tail] = findExample(readme, "await broker.start()").split(
    "await broker.start();",
  );
  return `${head}
import { jobsMixin } from "@residents/backbone";
const sendMail = async (sku) => console.log("mail for", sku);
${findExample(readme, "new OutboxAdapter(),")}
${findExample(readme, "sendMail(")}
await broker.start(); ${tail}
const { _id } = await broker.call("products.create", { name: "Lamp" });
console.log("found", (await broker.call("products.get", { id: _id })).name);
const shippingSchema = broker.getLocalService("shipping").originalSchema;
const mongoUrl = process.env.MONGO_URL;
${findExample(readme, "isolate(shippingSchema")}
await broker.stop();
`;
}
