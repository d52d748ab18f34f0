/** The steps from a new building to invited residents. What is done is read from the data, so anybody can go on anywhere. */
import { Circle, CircleCheck } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { texts } from "../language/texts.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { rememberSetup } from "./prompt.tsx";
import { type Step, useSteps } from "./steps.tsx";

const t = texts("setup");

export default function Setup(): VNode {
  return (
    <Page title={t.title({ building: useBuilding().name })}>
      <Loaded from={useSteps()}>{(steps) => <Steps of={steps} />}</Loaded>
    </Page>
  );
}

function Steps({ of: steps }: { of: Step[] }): VNode {
  const { id } = useBuilding();
  const { step: chosen } = useLocation().query;
  const open = steps.filter(({ result }) => !result);
  const from = steps.findIndex(({ name }) => name === chosen);
  const [current = open[0], next] = open.filter((step) => steps.indexOf(step) >= from);
  useEffect(() => rememberSetup(id, open.length > 0), [id, open.length]);
  return (
    <>
      <p role="status" class={current ? "" : "alert alert-success"}>
        {current
          ? t.progress({ done: steps.length - open.length, all: steps.length })
          : t.finished}
      </p>
      <ol class="list-group mb-3">
        {steps.map((step) => (
          <StepRow key={step.name} of={step} isCurrent={step === current} next={next} />
        ))}
      </ol>
      {installed.billing && !current && (
        <div class="d-flex flex-wrap gap-2">
          <a class="btn btn-primary" href="/app/money/fees">
            {t.charge}
          </a>
          <a class="btn btn-secondary" href="/app/money/opening-balances">
            {t.openingBalances}
          </a>
        </div>
      )}
    </>
  );
}

function StepRow({
  of,
  isCurrent,
  next,
}: {
  of: Step;
  isCurrent: boolean;
  next: Step | undefined;
}): VNode {
  const { name, result, href, help, actions, followUp } = of;
  const Icon = result ? CircleCheck : Circle;
  return (
    <li
      class="list-group-item d-flex gap-3 py-3"
      aria-current={isCurrent ? "step" : undefined}
    >
      <Icon
        class={`flex-shrink-0 ${result ? "text-success" : "text-body-secondary"}`}
        aria-hidden="true"
      />
      <div class="row-text">
        <h2 class={`h6 mb-0 ${isCurrent ? "fw-bold" : ""}`}>
          {isCurrent ? (
            t[name]
          ) : (
            <a href={result ? href : `/app/setup?step=${name}`}>{t[name]}</a>
          )}
          {result && <span class="visually-hidden"> ({t.done})</span>}
        </h2>
        {result && <div class="small text-body-secondary mt-1">{result}</div>}
        {result && followUp && <div class="mt-2">{followUp}</div>}
        {isCurrent && (
          <>
            <p class="my-2">{help}</p>
            <div class="d-flex flex-wrap align-items-center gap-2">
              {actions}
              {next && (
                <a class="btn btn-secondary" href={`/app/setup?step=${next.name}`}>
                  {name === "manager" ? t.myself : t.later}
                </a>
              )}
            </div>
          </>
        )}
      </div>
    </li>
  );
}
