/**
 * The field for every number. The browser's own drops the marks that it does not expect, so that `55,50` becomes 5550.
 * A form's values hold the number with a decimal point, however it was typed.
 */
import type { VNode } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { currencyPlaces } from "../language/format.ts";
import { LANGUAGES, locale } from "../language/language.ts";
import { type ParsedNumber, parseNumber } from "../language/parse-number.ts";
import { type Labelled, WithLabel } from "./fields.tsx";
import { numbers as t } from "./words.ts";

interface NumberProps extends Omit<Labelled, "initial"> {
  initial?: number | null | undefined;
  /** How many decimal places it may have; none by default. */
  places?: number;
  /** 0 by default. */
  min?: number;
  max?: number | undefined;
  /** `%`, or the code of a currency. */
  unit?: string;
}

export function NumberField(props: NumberProps): VNode {
  const { initial, places = 0, min = 0, unit } = props;
  const ref = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState("");
  const [isTyping, setTyping] = useState(false);
  const mark = (0.5).toLocaleString(locale()).includes(",") ? "," : ".";
  const units = useMemo(() => listSpellings(unit), [unit]);
  const parsed = parseNumber(typed, { places, mark, units });
  const problem = findProblem(parsed, props);
  const value = parsed.kind === "number" ? parsed.value : "";
  const toText = (number: number): string =>
    (isCurrency(unit) ? number.toFixed(places) : String(number)).replace(".", mark);

  // An untouched field follows `initial`, which fires no event.
  useLayoutEffect(() => {
    setTyped(ref.current?.value ?? "");
    ref.current?.setCustomValidity(problem);
  });

  function choose(meant: string): void {
    if (!ref.current) return;
    ref.current.value = toText(Number(meant));
    ref.current.dispatchEvent(new Event("input", { bubbles: true }));
    ref.current.focus();
  }

  const isRefused = typed !== "" && problem !== "" && !isTyping;
  const isEchoed = value !== "" && (places > 0 || value !== typed);
  // The number pads of phones have no minus.
  const inputMode = min < 0 ? "text" : places > 0 ? "decimal" : "numeric";
  return (
    <WithLabel of={props}>
      {(control) => (
        <>
          <input
            {...control}
            ref={ref}
            class={`form-control ${isRefused ? "is-invalid" : ""}`}
            inputMode={inputMode}
            autocomplete="off"
            defaultValue={typeof initial === "number" ? toText(initial) : ""}
            data-number={value}
            aria-describedby={`${control.id}-read ${control["aria-describedby"] ?? ""}`}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
            onFocus={() => setTyping(true)}
            onBlur={() => setTyping(false)}
          />
          <div
            id={`${control.id}-read`}
            class={`form-text ${places > 0 ? "number-read" : ""}`}
            aria-live="polite"
          >
            {typed &&
              (problem || (isEchoed && t.readAs({ count: formatNumber(value, props) })))}
            {parsed.kind === "ambiguous" && (
              <div class="d-flex flex-wrap gap-2 mt-1">
                {parsed.values.map((meant) => (
                  <button
                    key={meant}
                    type="button"
                    class="btn btn-secondary btn-sm"
                    onClick={() => choose(meant)}
                  >
                    {formatNumber(meant, props)}
                  </button>
                ))}
              </div>
            )}
          </div>
        </>
      )}
    </WithLabel>
  );
}

/** Its limits and its first value are minor units, and `min` is 1 by default. Read it with `minorUnits`. */
export function CurrencyField({
  currency,
  initial,
  min = 1,
  max,
  ...field
}: Omit<NumberProps, "places" | "unit"> & { currency: string }): VNode {
  const places = currencyPlaces(currency);
  const scale = 10 ** places;
  return (
    <NumberField
      {...field}
      label={`${field.label} (${currency})`}
      unit={currency}
      places={places}
      initial={initial && initial / scale}
      min={min / scale}
      max={max && max / scale}
    />
  );
}

const isCurrency = (unit: string | undefined): unit is string =>
  unit !== undefined && unit !== "%";

/** The unit as any of the portal's languages prints it. */
function listSpellings(unit: string | undefined): string[] {
  if (!isCurrency(unit)) return unit ? [unit] : [];
  const displays = ["code", "symbol", "narrowSymbol", "name"] as const;
  return [locale(), ...Object.keys(LANGUAGES)].flatMap((one) =>
    displays.flatMap((currencyDisplay) =>
      new Intl.NumberFormat(one, { style: "currency", currency: unit, currencyDisplay })
        .formatToParts(2)
        .flatMap(({ type, value }) => (type === "currency" ? [value] : [])),
    ),
  );
}

function formatNumber(value: string | number, { places = 0, unit }: NumberProps): string {
  return Number(value).toLocaleString(
    locale(),
    isCurrency(unit)
      ? { style: "currency", currency: unit }
      : {
          maximumFractionDigits: places,
          useGrouping: false,
          ...(unit ? { style: "unit", unit: "percent" } : {}),
        },
  );
}

/** @returns an empty text if the form may be sent */
function findProblem(parsed: ParsedNumber, props: NumberProps): string {
  const { places = 0, min = 0, max = Number.POSITIVE_INFINITY } = props;
  switch (parsed.kind) {
    case "empty":
      return props.optional ? "" : t.unreadable;
    case "unreadable":
    case "ambiguous":
      return t[parsed.kind];
    case "tooPrecise":
      return places > 0 ? t.tooPrecise({ count: places }) : t.whole;
    case "number":
      if (Number(parsed.value) < min)
        return t.atLeast({ count: formatNumber(min, props) });
      return Number(parsed.value) > max
        ? t.atMost({ count: formatNumber(max, props) })
        : "";
  }
}

/** What the form holds, with each number as its field has read it. */
export function readFormData(
  form: HTMLFormElement,
  submitter?: HTMLElement | null,
): FormData {
  const data = new FormData(form, submitter);
  const fields = ([...form.elements] as HTMLInputElement[]).filter(
    ({ name, dataset }) => "number" in dataset && data.has(name),
  );
  for (const { name } of fields) data.delete(name);
  for (const { name, dataset } of fields) data.append(name, dataset.number ?? "");
  return data;
}
