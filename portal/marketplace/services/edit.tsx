/** A provider describes a service. */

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
import { useOwnProvider } from "../hooks.ts";
import { policyText } from "../parts.tsx";
import { explain } from "../refusals.ts";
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
  const own = useOwnProvider();
  const found = useApi(
    "/listings/{id}",
    { path: { id: id ?? "" } },
    { enabled: id !== undefined },
  );
  const [admittedId] = own.data?.admittedIds ?? [];
  const place = useApi(
    "/buildings/{id}/marketplace",
    { path: { id: admittedId ?? "" } },
    { enabled: !id && admittedId !== undefined },
  );
  return (
    <Page title={id ? t.edit : t.add} back={id ? `/app/services/${id}` : "/app/provider"}>
      <WhenLoaded from={own}>
        {(provider) => {
          if (!provider || !admittedId)
            return <EmptyState>{explain.PROVIDER_NOT_VERIFIED}</EmptyState>;
          return id ? (
            <WhenLoaded from={found}>
              {(one) => (
                <ServiceForm provider={provider} currency={one.currency} of={one} />
              )}
            </WhenLoaded>
          ) : (
            <WhenLoaded from={place}>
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
  of,
}: {
  provider: Provider;
  currency: string;
  of?: CatalogueListing;
}): VNode {
  const { route } = useLocation();
  const places = usePerson().buildings.filter(({ id }) =>
    provider.admittedIds.includes(id),
  );
  // By their texts, so that the listing's own is offered once.
  const policies = new Map(
    [...POLICIES, ...(of ? [of.cancellation] : [])].map((one) => [
      policyText(one),
      JSON.stringify(one),
    ]),
  );

  async function save({ text, optional, all }: FormValues): Promise<void> {
    const buildingIds = places.length > 1 ? all("buildingIds") : provider.admittedIds;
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
    if (of)
      await patchChanges("/listings/{id}", { stored: of, path: { id: of.id }, body });
    const { id } = of ?? (await api.post("/listings", { body }));
    route(`/app/services/${id}`, true);
  }

  return (
    <Card>
      <Form
        draft={`service/${of?.id ?? "new"}`}
        submit={of ? common.save : t.publish}
        isEditing={Boolean(of)}
        explain={explain}
        onSubmit={save}
      >
        <Field name="title" label={t.title} initial={of?.title} maxLength={140} />
        <TextArea
          name="description"
          label={terms.description}
          initial={of?.description}
          maxLength={5_000}
        />
        <Select
          name="category"
          label={t.category}
          choices={Object.entries(categories)}
          initial={of?.category ?? provider.categories[0]}
        />
        <CurrencyField
          name="price"
          label={t.priceFrom}
          currency={currency}
          initial={of?.priceFrom}
        />
        <Field
          name="area"
          label={t.area}
          initial={of?.area}
          maxLength={200}
          optional={!of?.area}
        />
        <Select
          name="policy"
          label={terms.policy}
          choices={[...policies].map(([text, value]) => [value, text])}
          initial={JSON.stringify(of?.cancellation)}
        />
        {places.length > 1 && (
          <fieldset class="mb-3">
            <legend class="fs-6">{t.offeredIn}</legend>
            {places.map(({ id, name }) => (
              <CheckField
                key={id}
                name="buildingIds"
                value={id}
                label={name}
                initial={of?.buildingIds.includes(id) ?? true}
              />
            ))}
          </fieldset>
        )}
      </Form>
    </Card>
  );
}
