/** Generates `docs/developers/api.md`. One line per route makes changes visible in a review. */
import type { Access, Contract } from "#shared/contract";
import { API_PREFIX, honoursIfMatch, routesOf } from "../../services/gateway/routes.ts";
import { code, MADE, table } from "./domain-page.ts";

const WHO: Readonly<Record<Access, string>> = {
  public: "anybody",
  user: "signed in",
  staff: "staff",
  manager: "managers",
  observer: "observers",
  admin: "administrators",
  internal: "services",
};

export function apiPage(contracts: readonly Contract[]): string {
  const sections = contracts.flatMap((contract) => {
    const routes = routesOf([contract]).map((route) => [
      code(`${route.method} ${route.path}`),
      WHO[route.def.access],
      honoursIfMatch(route) ? "yes" : "",
      route.def.summary,
      code(route.action),
    ]);
    return routes.length === 0
      ? []
      : [
          `## ${contract.service}`,
          table(["Route", "Who", "`If-Match`", "What it does", "Action"], routes),
        ];
  });
  return [
    MADE,
    "# REST API",
    `All routes are below \`${API_PREFIX}\`. A running gateway documents parameters, responses and examples at \`/docs\`, generated from its OpenAPI 3.1 document ` +
      `(\`${API_PREFIX}/openapi.json\`). \`npm run contracts:release\` writes the document of a release to a file.`,
    ...sections,
    "",
  ].join("\n\n");
}
