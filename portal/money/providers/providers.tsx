/** What the building owes to providers: for its own orders, and for the jobs that residents have paid. */
import type { VNode } from "preact";
import { Frame } from "../frame.tsx";
import { Bills } from "./bills.tsx";
import { Payouts } from "./payouts.tsx";

export default function Providers(): VNode {
  return (
    <Frame>
      {() => (
        <>
          <Bills />
          <Payouts />
        </>
      )}
    </Frame>
  );
}
