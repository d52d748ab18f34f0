import { forbidden } from "#backbone/basics";

/** No 503, because waiting does not help: jobs and clients would try for ever. */
export const ServiceNotInstalledError = forbidden(
  "SERVICE_NOT_INSTALLED",
  (service: string, what = "This") =>
    `${what} needs the service ${service}, which this installation does not have. Its operator can add it to OPTIONAL_SERVICES.`,
);
