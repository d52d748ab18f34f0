/** A client for the REST API of Residents. Its types are generated from the API's OpenAPI document. */
import createFetchClient, { type Client } from "openapi-fetch";
import type { paths } from "./schema.ts";

export { type Change, type Changes, changes } from "./changes.ts";
export type * from "./schema.ts";

export interface ClientOptions {
  /** The address of the server, such as `https://api.example.com`. */
  url: string;
  /**
   * Called before each request, to get the access token or API key. If it returns undefined, the request is sent
   * without credentials.
   */
  token?: () => string | undefined | Promise<string | undefined>;
}

export type ResidentsClient = Client<paths>;

/**
 * Creates a typed client for the REST API.
 * @example const { data, error } = await client.GET("/api/v1/tickets/{id}", { params: { path: { id } } });
 */
export function createClient({ url, token }: ClientOptions): ResidentsClient {
  const client = createFetchClient<paths>({
    baseUrl: url,
    // Sends an array as `status=open,closed`, because the API rejects a repeated parameter such as
    // `status=open&status=closed`.
    querySerializer: { array: { style: "form", explode: false } },
  });
  client.use({
    async onRequest({ request }) {
      const bearer = await token?.();
      if (bearer !== undefined) request.headers.set("authorization", `Bearer ${bearer}`);
      return request;
    },
  });
  return client;
}
