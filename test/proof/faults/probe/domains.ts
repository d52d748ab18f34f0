import type { Contract } from "#shared/contract";
import { contracts } from "../../../../services/contracts.ts";
import { alpha, beta, bulk, gamma, probe, probeContracts } from "./contracts.ts";

/**
 * Selects the service contracts that a scenario loads. `probe` means only the test services and the relay, which start
 * quickly. `product` means all services of the product plus the test services. Any other value is a list of service
 * names, separated by commas, and the scenario must then run every consumer in that list.
 */
export type Domain = "probe" | "product" | (string & {});

const productContracts: readonly Contract[] = [...contracts, probe, alpha, beta];
const allContracts: readonly Contract[] = [...productContracts, bulk, gamma];

/**
 * Returns the contracts that `domain` selects.
 * @throws if the list names a service that has no contract
 */
export function selectContracts(domain: Domain): readonly Contract[] {
  if (domain === "probe") return probeContracts;
  if (domain === "product") return productContracts;
  return domain.split(",").map((name) => {
    const contract = allContracts.find(({ service }) => service === name);
    if (!contract) throw new Error(`FAULT_DOMAIN names ${name}, which no contract has.`);
    return contract;
  });
}
