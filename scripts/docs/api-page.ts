/**
 * Generates `docs/developers/api.md`. The page has one line for each route, so that a changed route is easy to see in a
 * diff.
 */
import type { Access, Contract } from "#shared/contract";
import {
  API_PREFIX,
  buildRoutes,
  supportsIfMatch,
} from "../../services/gateway/routes.ts";
import { GENERATED_NOTICE, inlineCode, renderTable } from "./domain-page.ts";

const ACCESS_LABELS: Readonly<Record<Access, string>> = {
  public: "anybody",
  user: "signed in",
  staff: "staff",
  manager: "managers",
  observer: "observers",
  admin: "administrators",
  internal: "services",
};

export function renderApiPage(contracts: readonly Contract[]): string {
  const sections = contracts.flatMap((contract) => {
    const routes = buildRoutes([contract]).map((route) => [
      inlineCode(`${route.method} ${route.path}`),
      ACCESS_LABELS[route.def.access],
      supportsIfMatch(route) ? "yes" : "",
      route.def.summary,
      inlineCode(route.action),
    ]);
    return routes.length === 0
      ? []
      : [
          `## ${contract.service}`,
          renderTable(["Route", "Who", "`If-Match`", "What it does", "Action"], routes),
        ];
  });
  return [
    GENERATED_NOTICE,
    "# REST API",
    `All routes are below \`${API_PREFIX}\`. A running gateway documents parameters, responses and examples at \`/docs\`, generated from its OpenAPI 3.1 document ` +
      `(\`${API_PREFIX}/openapi.json\`). \`npm run contracts:release\` writes the document of a release to a file.`,
    ...sections,
    "",
  ].join("\n\n");
}
