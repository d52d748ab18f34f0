/** The beginnings of links, without a slash at the end. */
interface Addresses {
  APP_URL: string;
  PUBLIC_URL: string;
  PORT: number;
}

const trimmed = (url: string): string => url.replace(/(?<!\/)\/+$/, "");

/** This server. */
export const homeUrl = ({ PUBLIC_URL, PORT }: Addresses): string =>
  trimmed(PUBLIC_URL || `http://127.0.0.1:${PORT}`);

/** The portal, unless `APP_URL` names another app. */
export const appUrl = (env: Addresses): string =>
  trimmed(env.APP_URL) || `${homeUrl(env)}/app`;
