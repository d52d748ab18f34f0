/** A building's or a provider's own account at the payment provider. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type ConnectedAccount } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { ApiError } from "../api/problem.ts";
import { inCurrentBuilding } from "../shell/router.tsx";
import { ActionButton } from "../ui/button.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Badge, Card } from "../ui/page.tsx";
import { usePatience } from "./patience.ts";
import { connected, explain, onboarding } from "./words.ts";

const TONES = { onboarding: "warning", active: "success", restricted: "danger" } as const;

interface Props {
  /** Absent: the account of the person, who is a provider. */
  buildingId?: string;
  title: string;
  /** Where the money goes without an account. */
  without: string;
  /** Where it goes, by the account's status. */
  help: Readonly<Record<ConnectedAccount["status"], string>>;
}

export function OwnAccount({ buildingId, title, without, help }: Props): VNode | null {
  const path = { id: buildingId ?? "" };
  const { path: address, query } = useLocation();
  const isAwaited = usePatience(path.id) && query.from === "provider";
  const pollWhile = ({ status }: ConnectedAccount): boolean =>
    isAwaited && status !== "active";
  const ofBuilding = useApi(
    "/buildings/{id}/connected-account",
    { path },
    { pollWhile, enabled: Boolean(buildingId) },
  );
  const ofPerson = useApi("/connected-account", {}, { pollWhile, enabled: !buildingId });
  const found = buildingId ? ofBuilding : ofPerson;
  const refusal = found.error instanceof ApiError ? found.error : undefined;

  async function onboard(): Promise<void> {
    const body = {
      returnUrl: `${location.origin}${inCurrentBuilding(address)}?from=provider`,
    };
    const { url } = await (buildingId
      ? api.post("/buildings/{id}/connected-account/onboarding", { path, body })
      : api.post("/connected-account/onboarding", { body }));
    location.assign(url);
  }
  const button = (text: string): VNode => (
    <ActionButton explain={explain} onClick={onboard}>
      {text}
    </ActionButton>
  );

  if (refusal?.code === "CONNECT_OFF") return null;
  return (
    <Card title={title}>
      {refusal?.status === 404 ? (
        <>
          <p>{without}</p>
          {button(onboarding.openAccount)}
        </>
      ) : (
        <Loaded from={found}>
          {({ status, missing }) => (
            <>
              <p role="status">
                <Badge tone={TONES[status]}>{connected[status]}</Badge> {help[status]}{" "}
                {missing.length > 0 && onboarding.needsMore}
              </p>
              {(status !== "active" || missing.length > 0) && button(onboarding.continue)}
            </>
          )}
        </Loaded>
      )}
    </Card>
  );
}
