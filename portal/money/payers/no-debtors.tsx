/**
 * The empty state of a list of debtors. While a charge run is issuing invoices, an empty list may be outdated, so a
 * notice is shown instead.
 */
import type { ComponentChildren, VNode } from "preact";
import { useEffect } from "preact/hooks";
import type { Input } from "../../api/api.ts";
import { refetchAll, useApi } from "../../api/hooks.ts";
import { Spinner } from "../../ui/button.tsx";
import { Loading, WhenLoaded } from "../../ui/loaded.tsx";
import { common } from "../../ui/words.ts";

export const IssuingNotice = (): VNode => (
  <p class="alert alert-info" role="status">
    <Spinner /> {common.issuing}
  </p>
);

/**
 * Shows its children once the API has confirmed that no debtor matches `filter`. If there are debtors after all, it
 * reloads the page's data.
 */
export function NoDebtors(props: {
  filter: NonNullable<Input<"get", "/debtors">["query"]>;
  children: ComponentChildren;
}): VNode {
  const debtorsQuery = useApi(
    "/debtors",
    { query: { ...props.filter, limit: 1 } },
    { pollWhile: ({ isIssuing }) => isIssuing },
  );
  const isOutdated = Boolean(debtorsQuery.data?.count) && !debtorsQuery.data?.isIssuing;
  useEffect(() => {
    if (isOutdated) void refetchAll();
  }, [isOutdated]);
  return (
    <WhenLoaded query={debtorsQuery}>
      {({ isIssuing }) =>
        isIssuing ? <IssuingNotice /> : isOutdated ? <Loading /> : props.children
      }
    </WhenLoaded>
  );
}
