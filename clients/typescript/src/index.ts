/** An API client with types generated from the OpenAPI document. */
import createFetchClient, { type Client } from "openapi-fetch";
import type { paths } from "./schema.ts";

export { type Change, type Changes, changes } from "./changes.ts";
export type * from "./schema.ts";

export interface ClientOptions {
  /** Address of the API: `https://api.example.com`. */
  url: string;
  /** Returns an access token or API key for each request. undefined: none is sent. */
  token?: () => string | undefined | Promise<string | undefined>;
}

export type ResidentsClient = Client<paths>;

/** @example const { data, error } = await client.GET("/api/v1/tickets/{id}", { params: { path: { id } } }); */
export function createClient({ url, token }: ClientOptions): ResidentsClient {
  const client = createFetchClient<paths>({
    baseUrl: url,
    // The API takes several values separated by commas, and refuses a repeated name.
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
