import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import uPlot from "uplot";
import { currencyPlaces, money } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { Card } from "../ui/page.tsx";

const HEIGHT = 190;

interface Props {
  title: string;
  /** What the groups are, such as months. */
  heading: string;
  currency: string;
  /** One or two. `color` names a CSS variable. */
  series: { name: string; color: string }[];
  /** `amounts` are minor units, one for each series. */
  groups: { name: string; tick: string; href: string; amounts: number[] }[];
}

/** The table below the bars is their legend, and has the same figures and links for keyboards and screen readers. */
export function BarChart(props: Props): VNode {
  const { title, heading, currency, series, groups } = props;
  const { route } = useLocation();
  const ref = useRef<HTMLDivElement>(null);
  const hasBars = groups.some(({ amounts }) => amounts.some((amount) => amount > 0));
  useEffect(
    () => (ref.current ? draw(ref.current, props, route) : undefined),
    [JSON.stringify(props)],
  );
  return (
    <Card title={title}>
      {hasBars && (
        <div
          ref={ref}
          class="chart"
          style={{ height: `${HEIGHT}px` }}
          aria-hidden="true"
        />
      )}
      <table class="table table-sm small mb-0" aria-label={title}>
        <thead>
          <tr>
            <th scope="col">{heading}</th>
            {series.map(({ name, color }) => (
              <th key={name} scope="col" class="text-end">
                <span class="chart-key" style={{ background: `var(${color})` }} />
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {groups.map(({ name, href, amounts }) => (
            <tr key={name}>
              <td>
                <a href={href}>{name}</a>
              </td>
              {amounts.map((amount, index) => (
                <td key={index} class="text-end">
                  {money(amount, currency)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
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
  const axis = { stroke: color("--bs-body-color"), ticks: { show: false } };
  const compact = new Intl.NumberFormat(locale(), {
    notation: "compact",
    maximumFractionDigits: 2,
  });
  const places = groups.map((_, index) => index);
  const unit = 10 ** currencyPlaces(currency);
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
          values: () => groups.map(({ tick }) => tick),
        },
        {
          ...axis,
          size: 60,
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
    const group = groups[plot.posToIdx(offsetX)];
    if (group) open(group.href);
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
