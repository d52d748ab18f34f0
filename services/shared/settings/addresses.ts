/** The settings from which the base URLs of links are built. The resulting URLs have no trailing slash. */
interface UrlSettings {
  APP_URL: string;
  PUBLIC_URL: string;
  PORT: number;
}

const trimTrailingSlashes = (url: string): string => url.replace(/(?<!\/)\/+$/, "");

/** Returns the public base URL of this server, or its local address if `PUBLIC_URL` is not set. */
export const getServerUrl = ({ PUBLIC_URL, PORT }: UrlSettings): string =>
  trimTrailingSlashes(PUBLIC_URL || `http://127.0.0.1:${PORT}`);

/** Returns the base URL of the app that links in e-mails open. This is the built-in portal, unless `APP_URL` is set. */
export const getAppUrl = (env: UrlSettings): string =>
  trimTrailingSlashes(env.APP_URL) || `${getServerUrl(env)}/app`;
