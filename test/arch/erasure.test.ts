/** Checks that the deletion of an account reaches every service that can store an event with personal data. */
import { expect, it } from "@jest/globals";
import { matches } from "#backbone/support";
import { ROOT } from "#harness/root";
import { createRegistry } from "#shared/domain/registry";
import { listServiceNames } from "../../cli/supervisor/nodes.ts";
import { contracts } from "../../services/contracts.ts";

const registry = createRegistry(contracts);
const personalEvents = registry.events().filter(({ def }) => def.personal);

// iam publishes user.deleted, and erases its own copies in the same transaction.
it.each(listServiceNames(ROOT).filter((service) => service !== "iam"))(
  "%s consumes user.deleted if its outbox or its dead letters can hold personal data",
  async (service) => {
    const patterns =
      registry.contract(service)?.consumes ??
      Object.keys(
        (await import(`../../services/${service}/${service}.service.ts`)).default
          .consumes ?? {},
      );
    const consumes = (type) => patterns.some((pattern) => matches(pattern, type));
    const neverErased = personalEvents
      .filter(({ type, owner }) => owner === service || consumes(type))
      .filter(() => !consumes("user.deleted"))
      .map(
        ({ type }) =>
          `${type} is never erased: add a handler for user.deleted, and list it in the contract`,
      );
    expect(neverErased).toEqual([]);
  },
);
