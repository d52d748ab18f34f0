/** The services that come with Residents, of which the folder `gateway` has the service `api`. */
const BUILT_IN_SERVICES: ReadonlySet<string> = new Set(
  `ai analytics api billing booking community gateway iam integrations marketplace notifications ops relay residency
  search stream tickets`.split(/\s+/),
);

export const isBuiltIn = (service: string): boolean => BUILT_IN_SERVICES.has(service);
