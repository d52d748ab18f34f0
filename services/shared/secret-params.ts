/**
 * Recognises the parameters that hold a secret, such as `currentPassword`, `token` or `code`. The rule uses names,
 * because the portal has no schemas at run time. A test checks it against the schemas of all routes.
 */
const SECRET_NAME_PATTERN = /password|token|secret|^code$/i;

/** Returns whether a request's parameters, or the properties of their schema, include a secret. */
export const hasSecretParam = (params: unknown): boolean =>
  Object.keys(params ?? {}).some((name) => SECRET_NAME_PATTERN.test(name));
