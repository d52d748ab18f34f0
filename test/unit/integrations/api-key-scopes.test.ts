/** Tests which scopes an API key needs for the product's routes. */
import { expect, it } from "@jest/globals";
import { contracts } from "../../../services/contracts.ts";
import { buildRoutes } from "../../../services/gateway/routes.ts";
import {
  getWidestScope,
  listAcceptedScopes,
} from "../../../services/integrations/contract.ts";
import { SCOPES } from "../../../services/integrations/contract-scopes.ts";

const routes = buildRoutes(contracts);
const findScopes = (request: string): string[] | undefined => {
  const route = routes.find(({ method, path }) => `${method} ${path}` === request);
  return route && listAcceptedScopes(route);
};

it.each([
  ["GET /tickets/{id}", ["tickets:read"]],
  ["PATCH /buildings/{id}/billing", ["finance:write", "buildings:write"]],
  ["PATCH /buildings/{id}/marketplace", ["finance:write", "buildings:write"]],
  ["GET /buildings/{id}/journal.csv", ["finance:read", "buildings:read"]],
  ["POST /buildings/{id}/staff-invitations", ["staff:write", "buildings:write"]],
  ["GET /buildings/{id}/units", ["premises:read", "buildings:read"]],
  ["GET /invoices", []],
  ["POST /deputies", []],
])("%s requires one of the scopes %j", (request, scopes) => {
  expect(findScopes(request)).toEqual(scopes);
});

it("an API key with the scope for a path can call all its routes, except a fixed list of routes that act for a person", () => {
  const excludedRoutes = routes.filter((route) => {
    const pathScope = getWidestScope(route.method, route.path);
    return (
      SCOPES.some((scope) => scope === pathScope) &&
      !listAcceptedScopes(route).includes(pathScope)
    );
  });
  expect(
    excludedRoutes.map(({ method, path }) => `${method} ${path}`).toSorted(),
  ).toEqual([
    "GET /residencies/offers",
    "POST /posts/{id}/read",
    "POST /residencies",
    "POST /residencies/{id}/partner-request",
    "POST /resources/{id}/waiting",
    "POST /tickets/{id}/rating",
  ]);
});
