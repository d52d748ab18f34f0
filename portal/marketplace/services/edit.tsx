/** The page on which a provider creates or edits the listing of a service. */

import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type CatalogueListing, type Provider } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { toMinorUnits } from "../../language/format.ts";
import { usePerson } from "../../shell/person.ts";
import { CheckField, Field, Select, TextArea } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { EmptyState, WhenLoaded } from "../../ui/loaded.tsx";
import { CurrencyField } from "../../ui/number-field.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { InputError } from "../../ui/problem.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { useOwnProvider } from "../hooks.ts";
import { describeCancellation } from "../parts.tsx";
import { type Category, categories, terms } from "../words.ts";
import { t } from "./words.ts";

const tier = (hoursBefore: number, refundPercent: number) => ({
  hoursBefore,
  refundPercent,
});
const POLICIES = [
  [tier(24, 100), tier(2, 50)],
  [tier(0, 100)],
  [tier(168, 100), tier(48, 50)],
];

export default function EditService({ id }: { id?: string }): VNode {
  const profileQuery = useOwnProvider();
  const listingQuery = useApi(
    "/listings/{id}",
    { path: { id: id ?? "" } },
    { enabled: id !== undefined },
  );
  const [admittedBuildingId] = profileQuery.data?.admittedIds ?? [];
  const settingsQuery = useApi(
    "/buildings/{id}/marketplace",
    { path: { id: admittedBuildingId ?? "" } },
    { enabled: !id && admittedBuildingId !== undefined },
  );
  return (
    <Page title={id ? t.edit : t.add} back={id ? `/app/services/${id}` : "/app/provider"}>
      <WhenLoaded query={profileQuery}>
        {(provider) => {
          if (!provider || !admittedBuildingId)
            return <EmptyState>{explain.PROVIDER_NOT_VERIFIED}</EmptyState>;
          return id ? (
            <WhenLoaded query={listingQuery}>
              {(listing) => (
                <ServiceForm
                  provider={provider}
                  currency={listing.currency}
                  listing={listing}
                />
              )}
            </WhenLoaded>
          ) : (
            <WhenLoaded query={settingsQuery}>
              {({ currency }) => <ServiceForm provider={provider} currency={currency} />}
            </WhenLoaded>
          );
        }}
      </WhenLoaded>
    </Page>
  );
}

function ServiceForm({
  provider,
  currency,
  listing,
}: {
  provider: Provider;
  currency: string;
  listing?: CatalogueListing;
}): VNode {
  const { route } = useLocation();
  const buildings = usePerson().buildings.filter(({ id }) =>
    provider.admittedIds.includes(id),
  );
  // The cancellation policies are keyed by their description, so that the listing's current policy isn't offered twice.
  const policies = new Map(
    [...POLICIES, ...(listing ? [listing.cancellation] : [])].map((policy) => [
      describeCancellation(policy),
      JSON.stringify(policy),
    ]),
  );

  async function save({ text, optional, getAll }: FormValues): Promise<void> {
    const buildingIds =
      buildings.length > 1 ? getAll("buildingIds") : provider.admittedIds;
    if (buildingIds.length === 0) throw new InputError(t.noBuilding);
    const body = {
      title: text("title"),
      description: text("description"),
      category: text("category") as Category,
      priceFrom: toMinorUnits(text("price"), currency),
      currency,
      area: optional("area"),
      buildingIds,
      cancellation: JSON.parse(text("policy")),
    };
    if (listing)
      await patchChanges("/listings/{id}", {
        stored: listing,
        path: { id: listing.id },
        body,
      });
    const { id } = listing ?? (await api.post("/listings", { body }));
    route(`/app/services/${id}`, true);
  }

  return (
    <Card>
      <Form
        draft={`service/${listing?.id ?? "new"}`}
        submit={listing ? common.save : t.publish}
        isEditing={Boolean(listing)}
        explain={explain}
        onSubmit={save}
      >
        <Field name="title" label={t.title} initial={listing?.title} maxLength={140} />
        <TextArea
          name="description"
          label={terms.description}
          initial={listing?.description}
          maxLength={5_000}
        />
        <Select
          name="category"
          label={t.category}
          choices={Object.entries(categories)}
          initial={listing?.category ?? provider.categories[0]}
        />
        <CurrencyField
          name="price"
          label={t.priceFrom}
          currency={currency}
          initial={listing?.priceFrom}
        />
        <Field
          name="area"
          label={t.area}
          initial={listing?.area}
          maxLength={200}
          optional
        />
        <Select
          name="policy"
          label={terms.policy}
          choices={[...policies].map(([text, value]) => [value, text])}
          initial={JSON.stringify(listing?.cancellation)}
        />
        {buildings.length > 1 && (
          <fieldset class="mb-3">
            <legend class="fs-6">{t.offeredIn}</legend>
            {buildings.map(({ id, name }) => (
              <CheckField
                key={id}
                name="buildingIds"
                value={id}
                label={name}
                initial={listing?.buildingIds.includes(id) ?? true}
              />
            ))}
          </fieldset>
        )}
      </Form>
    </Card>
  );
}
