import { forbidden } from "#backbone/basics";

/**
 * The error for a feature that needs an optional service which is not installed. Its status is 403 instead of 503,
 * because jobs and clients would retry a 503 for ever.
 */
export const ServiceNotInstalledError = forbidden(
  "SERVICE_NOT_INSTALLED",
  (service: string, feature = "This") =>
    `${feature} needs the service ${service}, which this installation does not have. Its operator can add it to OPTIONAL_SERVICES.`,
);
