/** The services that every test of the product starts, because it needs them to register people and make them residents. */
export const BASE_SERVICES = ["gateway", "relay", "iam", "notifications", "residency"];
