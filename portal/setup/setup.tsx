/**
 * The checklist that leads from a new building to invited residents. Progress is derived from the building's data, so
 * any manager can continue on any device.
 */
import { Circle, CircleCheck } from "lucide-preact";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { texts } from "../language/texts.ts";
import { useBuilding } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { rememberSetup } from "./prompt.tsx";
import { type Step, useSteps } from "./steps.tsx";

const t = texts("setup");

export default function Setup(): VNode {
  return (
    <Page title={t.title({ building: useBuilding().name })}>
      <WhenLoaded query={useSteps()}>{(steps) => <Steps steps={steps} />}</WhenLoaded>
    </Page>
  );
}

function Steps({ steps }: { steps: Step[] }): VNode {
  const { id } = useBuilding();
  const { step: requestedStep } = useLocation().query;
  const openSteps = steps.filter(({ result }) => !result);
  const startIndex = steps.findIndex(({ name }) => name === requestedStep);
  const [currentStep = openSteps[0], nextStep] = openSteps.filter(
    (step) => steps.indexOf(step) >= startIndex,
  );
  useEffect(() => rememberSetup(id, openSteps.length > 0), [id, openSteps.length]);
  return (
    <>
      <p role="status" class={currentStep ? "" : "alert alert-success"}>
        {currentStep
          ? t.progress({ done: steps.length - openSteps.length, all: steps.length })
          : t.finished}
      </p>
      <ol class="list-group mb-3">
        {steps.map((step) => (
          <StepRow
            key={step.name}
            step={step}
            isCurrent={step === currentStep}
            nextStep={nextStep}
          />
        ))}
      </ol>
      {installed.billing && !currentStep && (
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
  step,
  isCurrent,
  nextStep,
}: {
  step: Step;
  isCurrent: boolean;
  nextStep: Step | undefined;
}): VNode {
  const { name, result, href, help, actions, followUp } = step;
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
              {nextStep && (
                <a class="btn btn-secondary" href={`/app/setup?step=${nextStep.name}`}>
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
