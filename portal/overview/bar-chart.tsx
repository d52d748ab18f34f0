import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import uPlot from "uplot";
import { currencyPlaces, money } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { useIsPrinting } from "../print/print.tsx";
import { Card } from "../ui/page.tsx";
import { t } from "./words.ts";

const HEIGHT = 190;
const COUNT_STEPS = [1, 10, 100, 1_000, 10_000].flatMap((one) => [one, 2 * one, 5 * one]);

interface Props {
  title: string;
  /** Names the units of both axes. */
  unit: string;
  /** What the groups are, such as months. */
  heading: string;
  /** Without it, the amounts are counts. */
  currency?: string;
  /** One or two. `color` names a CSS variable. */
  series: { name: string; color: string }[];
  /** `amounts` are minor units. Each series has one, and the address of its rows. */
  groups: { name: string; tick: string; hrefs: string[]; amounts: number[] }[];
}

/** The folded table below the bars has the same figures and links for keyboards and screen readers. */
export function BarChart(props: Props): VNode {
  const { title, heading, currency, series, groups } = props;
  const { route } = useLocation();
  const ref = useRef<HTMLDivElement>(null);
  const isPrinting = useIsPrinting();
  const hasBars = groups.some(({ amounts }) => amounts.some((amount) => amount > 0));
  useEffect(
    () => (ref.current ? draw(ref.current, props, route) : undefined),
    [JSON.stringify(props)],
  );
  return (
    <Card title={title}>
      <p class="small text-body-secondary mb-1">{props.unit}</p>
      {hasBars && (
        <div
          ref={ref}
          class="chart"
          style={{ height: `${HEIGHT}px` }}
          aria-hidden="true"
        />
      )}
      {hasBars && series.length > 1 && (
        <div class="d-flex justify-content-center gap-3 small">
          {series.map(({ name, color }) => (
            <span key={name}>
              <span class="chart-key" style={{ background: `var(${color})` }} />
              {name}
            </span>
          ))}
        </div>
      )}
      <details open={!hasBars || isPrinting}>
        <summary class="small text-body-secondary d-print-none py-1">{t.asTable}</summary>
        <table class="table table-sm small mb-0" aria-label={title}>
          <thead>
            <tr>
              <th scope="col">{heading}</th>
              {series.map(({ name }) => (
                <th key={name} scope="col" class="text-end">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {groups.map(({ name, hrefs, amounts }) => (
              <tr key={name}>
                <td>{currency ? <a href={hrefs[0] ?? ""}>{name}</a> : name}</td>
                {amounts.map((amount, index) => (
                  <td key={index} class="text-end">
                    {currency ? (
                      money(amount, currency)
                    ) : (
                      <a
                        class="d-block"
                        href={hrefs[index] ?? ""}
                        aria-label={`${series[index]?.name}, ${name}: ${amount}`}
                      >
                        {amount.toLocaleString(locale())}
                      </a>
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </Card>
  );
}

/** @returns what removes the chart */
function draw(
  into: HTMLElement,
  { currency, series, groups }: Props,
  open: (href: string) => void,
): () => void {
  const color = (name: string) => () => getComputedStyle(into).getPropertyValue(name);
  const font = `12px ${getComputedStyle(into).fontFamily}`;
  const axis = { font, stroke: color("--bs-body-color"), ticks: { show: false } };
  const compact = new Intl.NumberFormat(locale(), {
    notation: "compact",
    maximumFractionDigits: 2,
  });
  const places = groups.map((_, index) => index);
  const unit = currency ? 10 ** currencyPlaces(currency) : 1;
  const plot = new uPlot(
    {
      width: into.clientWidth,
      height: HEIGHT,
      padding: [10, 0, 0, 0],
      legend: { show: false },
      cursor: { show: false },
      scales: {
        x: { time: false, range: [-0.5, groups.length - 0.5] },
        y: { range: (_plot, _min, max) => [0, max * 1.05] },
      },
      axes: [
        {
          ...axis,
          size: 30,
          grid: { show: false },
          splits: () => places,
          // On a phone, eight dates would run into each other.
          values: ({ width }) =>
            groups.map(({ tick }, at) =>
              at % 2 === 1 && width < 50 * groups.length ? "" : tick,
            ),
        },
        {
          ...axis,
          size: currency ? 60 : 40,
          ...(!currency && { incrs: COUNT_STEPS }),
          grid: { stroke: color("--bs-border-color"), width: 1 },
          values: (_plot, all) => all.map(compact.format),
        },
      ],
      series: [
        {},
        ...series.map((one, index) => ({
          fill: color(one.color),
          width: 0,
          points: { show: false },
          paths: uPlot.paths.bars?.({
            size: [0.7 / series.length],
            align: series.length === 1 ? 0 : index === 0 ? -1 : 1,
          }) as uPlot.Series.PathBuilder,
        })),
      ],
    },
    [
      places,
      ...series.map((_, index) =>
        groups.map(({ amounts }) => (amounts[index] ?? 0) / unit),
      ),
    ],
    into,
  );
  plot.over.addEventListener("click", ({ offsetX }) => {
    const at = plot.posToIdx(offsetX);
    const [left, right = left] = groups[at]?.hrefs ?? [];
    const href = plot.posToVal(offsetX, "x") < at ? left : right;
    if (href) open(href);
  });
  const size = new ResizeObserver(() =>
    plot.setSize({ width: into.clientWidth, height: HEIGHT }),
  );
  const theme = new MutationObserver(() => plot.redraw());
  size.observe(into);
  theme.observe(document.documentElement, { attributeFilter: ["data-bs-theme"] });
  return () => {
    size.disconnect();
    theme.disconnect();
    plot.destroy();
  };
}
