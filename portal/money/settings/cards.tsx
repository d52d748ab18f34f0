/** The building's own account at the payment provider. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { ApiError } from "../../api/problem.ts";
import { usePatience } from "../../payments/patience.ts";
import { explain } from "../../payments/words.ts";
import { useBuilding } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Badge, Card } from "../../ui/page.tsx";
import { connected, connectedHelp, t } from "./words.ts";

const TONES = { onboarding: "warning", active: "success", restricted: "danger" } as const;

export function Cards(): VNode {
  const path = { id: useBuilding().id };
  const { path: address, query } = useLocation();
  const isAwaited = usePatience(path.id) && query.from === "provider";
  const found = useApi(
    "/buildings/{id}/connected-account",
    { path },
    { pollWhile: ({ status }) => isAwaited && status !== "active" },
  );
  const refusal = found.error instanceof ApiError ? found.error : undefined;

  async function onboard(): Promise<void> {
    const body = { returnUrl: `${location.origin}${address}?from=provider` };
    location.assign(
      (await api.post("/buildings/{id}/connected-account/onboarding", { path, body }))
        .url,
    );
  }
  const button = (text: string): VNode => (
    <ActionButton explain={explain} onClick={onboard}>
      {text}
    </ActionButton>
  );

  if (refusal?.code === "PAYMENTS_OFF")
    return <Card title={t.cards}>{explain.PAYMENTS_OFF}</Card>;
  return (
    <Card title={t.cards}>
      {refusal?.status === 404 ? (
        <>
          <p>{t.noAccount}</p>
          {button(t.openAccount)}
        </>
      ) : (
        <Loaded from={found}>
          {({ status, missing }) => (
            <>
              <p role="status">
                <Badge tone={TONES[status]}>{connected[status]}</Badge>{" "}
                {connectedHelp[status]} {missing.length > 0 && t.needsMore}
              </p>
              {(status !== "active" || missing.length > 0) && button(t.continue)}
            </>
          )}
        </Loaded>
      )}
    </Card>
  );
}
