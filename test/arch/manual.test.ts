/** Checks that the manual's routes, examples, labels and connection settings agree with the product. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { contracts } from "../../services/contracts.ts";
import { buildOpenApiDocument } from "../../services/gateway/reference/openapi.ts";
import { readEnv } from "../../services/settings.ts";
import { collectTexts, findLabels, isOnScreen } from "../support/manual-labels.ts";
import { checkRequests } from "../support/manual-requests.ts";

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");
const findPages = (pattern: string): string[] => globSync(pattern, { cwd: ROOT });

const api = buildOpenApiDocument(contracts);
// Only `doctor` calls this route, so the OpenAPI document leaves it out.
api.paths["/health/proxy"] = { get: {} };

const texts = collectTexts(JSON.parse(read("portal/locales/en.json")));

/** Bold words in the managers' pages that are only emphasis, so they are not looked up in the portal's texts. */
const NOT_LABELS = [
  "bold",
  "Anybody",
  "A resident",
  "A caretaker",
  "A manager",
  "An administrator",
];

const findWrongLabels = (page: string): string[] =>
  findLabels(page).filter(
    (label) => !NOT_LABELS.includes(label) && !isOnScreen(texts, label),
  );

it("the manual's routes, request bodies and responses agree with the OpenAPI document", () => {
  const results = findPages("docs/{developers,operators,managers}/*.md").map((page) => ({
    page,
    ...checkRequests(api, read(page)),
  }));
  expect(
    results.flatMap(({ page, mistakes }) => mistakes.map((line) => `${page}: ${line}`)),
  ).toEqual([]);
  for (const part of ["routes", "bodies", "responses"])
    expect(results.reduce((sum, result) => sum + result[part], 0)).toBeGreaterThan(50);
});

it.each(findPages("docs/managers/*.md"))(
  "every bold UI label in %s exists in the portal",
  (page) => expect(findWrongLabels(read(page))).toEqual([]),
);

it("the buttons and menus named in the managers' upgrade instructions exist in the portal", () => {
  const labels = read("docs/operators/older-releases.md").match(
    /(?<=[Pp]ress )\*\*[^*]+\*\*|\*\*\w+ → [^*]+\*\*/g,
  );
  expect(findWrongLabels(labels.join(" "))).toEqual([]);
});

it("every AMQP_URL example in the deployment guide is a valid production setting", () => {
  const examples = [
    ...read("docs/operators/deployment.md").matchAll(/^```sh\n(.*?)^```/gms),
  ]
    .map(([, block]) =>
      parseEnv(block.replaceAll("/run/tls/ca.pem", import.meta.filename)),
    )
    .filter(({ AMQP_URL }) => AMQP_URL);
  expect(examples.length).toBeGreaterThan(1);
  const baseEnv = { NODE_ENV: "production", MONGO_URL: "mongodb://127.0.0.1" };
  for (const example of examples)
    expect(() => readEnv({ ...baseEnv, ...example })).not.toThrow();
});

const renderExample = (request: string, response?: string): string =>
  `\`\`\`http\n${request}\n\`\`\`\n${response ? `\nThe response is:\n\n\`\`\`json\n${response}\n\`\`\`\n` : ""}`;

it.each([
  ["`GET /ticket/{id}`", "no such route"],
  ["`PUT /tickets/{id}`", "no such route"],
  ["`GET /tickets/newest`", "no such route"],
  ["`GET /invoices/{id}.doc`", "no such route"],
  ["`GET /ops/disabled-addresses/fax`", "no such route"],
  ["`GET /tickets?state=open`", "the parameter state is unknown"],
  ["`GET /tickets?status=open,done`", 'status can\'t be "done"'],
  [renderExample('PATCH /tickets/{id}\n\n{ "titel": "A tap" }'), "/titel is unknown"],
  [renderExample('PATCH /tickets/{id}\n\n{ "title": 1 }'), "body: /title must be"],
  [renderExample('POST /api-keys\n\n{ "name": "Dashboard" }'), "required"],
  [renderExample("PATCH /tickets/{id}\n\n{ title: 1 }"), "body: not valid JSON"],
  [
    renderExample("GET /tickets", '{ "items": [{ "titel": "" }] }'),
    "/items/titel is unknown",
  ],
  [
    renderExample("GET /tickets/{id}", '{ "status": "done" }'),
    '/status can\'t be "done"',
  ],
])("the manual checker reports the invalid example request %j", (page, mistake) =>
  expect(checkRequests(api, page).mistakes).toEqual([expect.stringContaining(mistake)]),
);

it("the manual checker reports a UI label that does not exactly match a text in the portal", () =>
  expect(
    findWrongLabels(
      "**To charge fees,** open **Money → Feez**. Press **Issue all**, **Issue everything** and **Draft the**.",
    ),
  ).toEqual(["Feez", "Issue everything", "Draft the"]));
