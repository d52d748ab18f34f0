/** An empty list of debts is no news while a run is issuing invoices. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect } from "preact/hooks";
import type { Input } from "../../api/api.ts";
import { readAgain, useApi } from "../../api/hooks.ts";
import { Spinner } from "../../ui/button.tsx";
import { Loaded, Loading } from "../../ui/loaded.tsx";
import { common } from "../../ui/words.ts";

export const Issuing = (): VNode => (
  <p class="alert alert-info" role="status">
    <Spinner /> {common.issuing}
  </p>
);

/** Shows its children once it is sure that there are no such debtors. When some appear, the view is read again. */
export function NoDebtors(props: {
  among: NonNullable<Input<"get", "/debtors">["query"]>;
  children: ComponentChildren;
}): VNode {
  const found = useApi(
    "/debtors",
    { query: { ...props.among, limit: 1 } },
    { pollWhile: ({ isIssuing }) => isIssuing },
  );
  const isOutdated = Boolean(found.data?.count) && !found.data?.isIssuing;
  useEffect(() => {
    if (isOutdated) void readAgain();
  }, [isOutdated]);
  return (
    <Loaded from={found}>
      {({ isIssuing }) =>
        isIssuing ? <Issuing /> : isOutdated ? <Loading /> : props.children
      }
    </Loaded>
  );
}
