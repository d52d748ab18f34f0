/**
 * The page that shows what the building owes to providers: the bills for its own orders, and the payouts for jobs that
 * residents have paid.
 */
import type { VNode } from "preact";
import { MoneyPage } from "../money-page.tsx";
import { Bills } from "./bills.tsx";
import { Payouts } from "./payouts.tsx";

export default function Providers(): VNode {
  return (
    <MoneyPage>
      {() => (
        <>
          <Bills />
          <Payouts />
        </>
      )}
    </MoneyPage>
  );
}
