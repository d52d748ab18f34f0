/** Shows and sets up the account that a building or a tradesperson has at the payment provider, such as Stripe. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type ConnectedAccount } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { inCurrentBuilding } from "../shell/router.tsx";
import { ActionButton } from "../ui/button.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Badge, Card } from "../ui/page.tsx";
import { usePollingWindow } from "./use-polling-window.ts";
import { accountStatuses, explain, onboarding } from "./words.ts";

const TONES = { onboarding: "warning", active: "success", restricted: "danger" } as const;

interface Props {
  /** The building that owns the account. If it is absent, the account belongs to the logged-in tradesperson. */
  buildingId?: string;
  title: string;
  /** The text that explains where the money goes while there is no account. */
  noAccountHelp: string;
  /** The texts that explain where the money goes, one for each status of the account. */
  help: Readonly<Record<ConnectedAccount["status"], string>>;
}

export function ConnectedAccountCard({
  buildingId,
  title,
  noAccountHelp,
  help,
}: Props): VNode | null {
  const path = { id: buildingId ?? "" };
  const { path: currentPath, query } = useLocation();
  const shouldPoll = usePollingWindow(path.id) && query.from === "provider";
  const pollWhile = ({ status }: ConnectedAccount): boolean =>
    shouldPoll && status !== "active";
  const buildingQuery = useApi(
    "/buildings/{id}/connected-account",
    { path },
    { pollWhile, enabled: Boolean(buildingId) },
  );
  const personQuery = useApi(
    "/connected-account",
    {},
    { pollWhile, enabled: !buildingId },
  );
  const accountQuery = buildingId ? buildingQuery : personQuery;
  const apiError =
    accountQuery.error instanceof ApiError ? accountQuery.error : undefined;

  async function onboard(): Promise<void> {
    const body = {
      returnUrl: `${location.origin}${inCurrentBuilding(currentPath)}?from=provider`,
    };
    const { url } = await (buildingId
      ? api.post("/buildings/{id}/connected-account/onboarding", { path, body })
      : api.post("/connected-account/onboarding", { body }));
    location.assign(url);
  }
  const renderButton = (text: string): VNode => (
    <ActionButton explain={explain} onClick={onboard}>
      {text}
    </ActionButton>
  );

  if (apiError?.code === "CONNECT_OFF") return null;
  return (
    <Card title={title}>
      {apiError?.status === 404 ? (
        <>
          <p>{noAccountHelp}</p>
          {renderButton(onboarding.openAccount)}
        </>
      ) : (
        <WhenLoaded query={accountQuery}>
          {({ status, missing }) => (
            <>
              <p role="status">
                <Badge tone={TONES[status]}>{accountStatuses[status]}</Badge>{" "}
                {help[status]} {missing.length > 0 && onboarding.needsMore}
              </p>
              {(status !== "active" || missing.length > 0) &&
                renderButton(onboarding.continue)}
            </>
          )}
        </WhenLoaded>
      )}
    </Card>
  );
}
