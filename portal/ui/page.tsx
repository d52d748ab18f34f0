/** The parts of a view. */
import { ChevronLeft } from "lucide-preact";
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { findWayBack } from "../shell/way-back.ts";
import { SITE_NAME } from "./firm.tsx";
import { common } from "./words.ts";

interface PageProps {
  title: string;
  /** Replaces the title on paper, which has no tabs. */
  printTitle?: string | undefined;
  /** The address of the view above. */
  back?: string;
  /** A line below the title. */
  subtitle?: ComponentChildren;
  /** Buttons beside the title. */
  actions?: ComponentChildren;
  /** For tables. */
  wide?: boolean;
  children?: ComponentChildren;
}

export function Page({
  title,
  printTitle,
  back,
  subtitle,
  actions,
  wide,
  children,
}: PageProps): VNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    document.title = `${title} · ${SITE_NAME}`;
  }, [title]);
  // Screen readers announce the new view, and Tab goes on from its start.
  useEffect(() => {
    if (!document.activeElement?.closest("main"))
      heading.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div class={wide ? "page-wide" : "page"}>
      {back && (
        <a
          class="icon-link text-decoration-none mb-1 py-1 d-print-none"
          href={findWayBack(back)}
          data-back
        >
          <ChevronLeft /> {common.back}
        </a>
      )}
      <div class="d-flex flex-wrap align-items-center justify-content-between gap-2 mb-3">
        <h1
          class={`h3 mb-0 ${printTitle ? "d-print-none" : ""}`}
          ref={heading}
          tabIndex={-1}
        >
          {title}
        </h1>
        {printTitle && <div class="h3 mb-0 d-none d-print-block">{printTitle}</div>}
        {actions && <div class="d-flex flex-wrap gap-2">{actions}</div>}
        {subtitle && <div class="w-100 small text-body-secondary">{subtitle}</div>}
      </div>
      {children}
    </div>
  );
}

export const Card = (props: { title?: string; children: ComponentChildren }): VNode => (
  <section class="card card-body d-block mb-3">
    {props.title && <h2 class="h5 mb-3">{props.title}</h2>}
    {props.children}
  </section>
);

export const Heading = (props: { text: string; children?: ComponentChildren }): VNode => (
  <div class="d-flex flex-wrap align-items-center justify-content-between gap-2 mt-4 mb-2">
    <h2 class="h5 mb-0">{props.text}</h2>
    <div class="d-flex flex-wrap gap-2">{props.children}</div>
  </div>
);

export const Rows = ({ children }: { children: ComponentChildren }): VNode => (
  <ul class="list-group mb-3">{children}</ul>
);

/** An entry of `Rows`. With `href`, all of it is a link. */
export function Row(props: {
  title: ComponentChildren;
  href?: string | undefined;
  /** When the link is followed. */
  onOpen?: () => void;
  /** At the left: a `Cover` or an `Avatar`. */
  picture?: ComponentChildren;
  /** At the right: a status, an amount, buttons. */
  aside?: ComponentChildren;
  /** Smaller, below the title. */
  children?: ComponentChildren;
}): VNode {
  const { title, href, aside, children } = props;
  return (
    <li
      class={`list-group-item d-flex flex-wrap align-items-center column-gap-3 row-gap-1 py-3 ${href ? "list-group-item-action" : ""}`}
    >
      {props.picture}
      <div class="row-text">
        <div class="fw-semibold">
          {href ? (
            <a
              class="stretched-link text-body text-decoration-none"
              href={href}
              onClick={props.onOpen}
            >
              {title}
            </a>
          ) : (
            title
          )}
        </div>
        {children && <div class="small text-body-secondary">{children}</div>}
      </div>
      {aside && <div class="d-flex flex-wrap align-items-center gap-2">{aside}</div>}
    </li>
  );
}

export type Tone = "success" | "warning" | "danger" | "info" | "secondary";

export const Badge = (props: {
  tone?: Tone | undefined;
  children: ComponentChildren;
}): VNode => {
  const { tone = "secondary", children } = props;
  return (
    <span class={`badge rounded-pill bg-${tone}-subtle text-${tone}-emphasis`}>
      {children}
    </span>
  );
};

/** Pairs of name and value; those without a value are left out. */
export const Facts = ({
  of,
}: {
  of: readonly (readonly [string, ComponentChildren])[];
}): VNode => (
  <dl class="facts mb-0">
    {of
      .filter(([, value]) => value || value === 0)
      .map(([name, value]) => (
        <div key={name} class="d-flex gap-3 py-1">
          <dt class="fw-normal text-body-secondary">{name}</dt>
          <dd class="mb-0">{value}</dd>
        </div>
      ))}
  </dl>
);

/** Links between the parts of a view, as pairs of address and text. The longest address that fits is the current one. */
export function Tabs({
  label,
  of,
}: {
  label: string;
  of: readonly (readonly [string, string])[];
}): VNode {
  const { url } = useLocation();
  const [current] = of
    .map(([href]) => href)
    .filter((href) => url.startsWith(href))
    .sort((a, b) => b.length - a.length);
  return (
    <nav class="nav nav-pills mb-3" aria-label={label}>
      {of.map(([href, text]) => (
        <a
          key={href}
          href={href}
          class={`nav-link ${href === current ? "active" : ""}`}
          aria-current={href === current ? "page" : undefined}
        >
          {text}
        </a>
      ))}
    </nav>
  );
}
