/**
 * Manages the tradespeople that a property manager already works with. They are invited by e-mail, and can be asked for
 * a quote without having a listing.
 */
import type { VNode } from "preact";
import { api } from "../../api/api.ts";
import { type Loadable, useAllPages } from "../../api/hooks.ts";
import { texts } from "../../language/texts.ts";
import { explain } from "../../people/explain.ts";
import { LanguageField } from "../../people/parts.tsx";
import { manages, usePerson } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { Field } from "../../ui/fields.tsx";
import { Card, Row, Rows } from "../../ui/page.tsx";

const t = texts("marketplace/tradespeople");

export interface Tradesperson {
  userId: string;
  name: string;
  /** The id of the person's provider profile. They have one from the time that they are first asked for a quote. */
  providerId: string | undefined;
}

/**
 * Loads all users who have the role "provider" in the building. The list is empty unless the logged-in user manages it.
 */
export function useTradespeople(buildingId: string): Loadable<Tradesperson[]> {
  const enabled = manages(usePerson().me, buildingId);
  const staff = useAllPages(
    "/buildings/{id}/staff",
    { path: { id: buildingId } },
    { enabled },
  );
  const providers = useAllPages("/providers", { query: { buildingId } }, { enabled });
  const tradespeople = staff.data
    ?.filter(({ roles }) => roles.includes("provider"))
    .map(({ userId, displayName }) => {
      const profile = providers.data?.find((provider) => provider.userId === userId);
      return { userId, name: profile?.name ?? displayName, providerId: profile?.id };
    });
  return {
    data: enabled ? providers.data && tradespeople : [],
    error: staff.error ?? providers.error,
    refetch: () => Promise.all([staff.refetch(), providers.refetch()]),
  };
}

/**
 * Lists the open invitations of tradespeople, and lets a manager send a new one.
 * @param tradespeople people who have accepted an invitation, and whom no other list on the page shows
 */
export function Invitations({
  buildingId: id,
  tradespeople = [],
}: {
  buildingId: string;
  tradespeople?: Tradesperson[] | undefined;
}): VNode {
  const invitations =
    useAllPages("/buildings/{id}/staff-invitations", { path: { id } }).data?.filter(
      ({ role }) => role === "provider",
    ) ?? [];
  return (
    <Card title={t.title}>
      <p>{t.help}</p>
      {invitations.length + tradespeople.length > 0 && (
        <Rows>
          {tradespeople.map(({ userId, name }) => (
            <Row
              key={userId}
              title={name}
              aside={
                <DialogButton
                  class="btn-sm"
                  title={t.remove}
                  kind="danger"
                  onSubmit={() =>
                    api.delete("/buildings/{id}/staff/{userId}", { path: { id, userId } })
                  }
                >
                  <p>{t.removeHelp({ name })}</p>
                </DialogButton>
              }
            >
              <a href="/app/quotes/new">{t.ask}</a>
            </Row>
          ))}
          {invitations.map(({ id: invitationId, email }) => (
            <Row
              key={invitationId}
              title={email}
              aside={
                <ActionButton
                  class="btn-sm"
                  onClick={() =>
                    api.delete("/buildings/{id}/staff-invitations/{invitationId}", {
                      path: { id, invitationId },
                    })
                  }
                >
                  {t.withdraw}
                </ActionButton>
              }
            >
              {t.invited}
            </Row>
          ))}
        </Rows>
      )}
      <DialogButton
        title={t.invite}
        explain={explain}
        onSubmit={({ text }) =>
          api.post("/buildings/{id}/staff-invitations", {
            path: { id },
            body: { email: text("email"), role: "provider", locale: text("language") },
          })
        }
      >
        <Field name="email" label={t.email} type="email" />
        <LanguageField />
      </DialogButton>
    </Card>
  );
}
