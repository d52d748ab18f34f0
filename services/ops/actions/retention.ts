import { hasOutbox } from "../../../mixins/contracts/registry.ts";
import { implement } from "../../../mixins/domain/implement.ts";
import { askInside } from "../../../mixins/kit/call.ts";
import type { Retained } from "../../../mixins/kit/retention.ts";
import { gatherFrom } from "../owners.ts";

export const retention = implement(
  "ops.retention",
  async ({ params, registry, call }) => {
    const keeping = registry.contracts.filter((one) => one.processing ?? hasOutbox(one));
    const { answers, unavailable } = await gatherFrom(
      keeping.map(({ service }) => service),
      (service) => askInside<Retained[]>(call, `${service}.retained`, params),
    );
    return { items: answers.flat(), unavailable };
  },
);
