/** Finds what a report denies. `text/wording.ts` explains the notation. */
import { finderOf, type Word } from "../text/wording.ts";

const findNegations = finderOf(`
  no/not/never/without/nobody/nothing/isnt/arent/dont/doesnt/didnt/cant/cannot/wont/couldnt/wouldnt/hasnt/unable/neither/fails/refuses
  kein*/nicht/nich/net/nie/ohne/weder/niemand/nichts
  не/немає/нема/без/жодн*/ні/ніхто/нічого/неможливо`);
/** A denial reaches as far as these words. Missing water, power or heating is no denial, but a problem. */
const findDeniable = finderOf(`
  gas/fire/flames/smoke/smell*/leak*/flood*/spark*/burning/burnt/burst/trapped/danger*/any/a/an/the/more/longer/of/like/sign/signs/or/nor/is/one/on/visible
  gasgeruch*/geruch*/riech*/feuer/flammen/rauch*/brand/brandgeruch*/brennt/verbrannt/funken/überschwemm*/kurzschluss/*rohrbruch/eingeschlossen/gefahr/nach/mehr/von/ein*/anzeichen/oder/noch/ist
  газ/газу/газом/запах*/пахне/чути/дим/диму/димом/вогонь/вогню/пожеж*/горить/іскр*/витоку/загазован*/застряг/ніяк*/жодн*/ознак*/більше/вже/уже/чи/або/ані`);
/** Denials that follow their object. */
const findDenialsAfter = finderOf(`
  is/has gone | ist weg | nicht vorhanden/feststellbar/festgestellt/wahrnehmbar
  немає/нема/відсутн*/зник . | не відчува*/виявлен*/пахне/чути`);

/** What is only imagined or feared is not there either. */
const findSuppositions = finderOf(`
  in case of | in the event of | im falle eines/einer/von
  у/в/на разі/випадку/випадок/случае | призвести до | привести к`);
const findEvents = finderOf(`
  a/fire/flood* | brand*/feuer* | виникнення/возникновения/пожеж*/пожар*/вибух*/займання`);

/** How many words may stand between a negation and its verb, which in German comes first. */
const REACH = 3;

export interface Denials {
  /** Said not to be there: "no smell of gas or smoke", "запаху газу немає", but not "not sure, gas smell". */
  absent: ReadonlySet<number>;
  /** Near a negation in the same clause. */
  negated: ReadonlySet<number>;
}

/** @returns positions of words */
export function denialsIn(words: readonly Word[]): Denials {
  const deniable = new Set(findDeniable(words).map(({ first }) => first));
  const events = new Set(findEvents(words).map(({ first }) => first));
  const negations = findNegations(words).map(({ first }) => first);
  const run = (from: number, step: number, goesOn: (at: number) => boolean): number[] => {
    const reached: number[] = [];
    for (let at = from + step; goesOn(at); at += step) reached.push(at);
    return reached;
  };
  const isDeniable = (at: number): boolean => deniable.has(at);
  const near = (from: number, step: number): number[] =>
    run(from, step, (at) => Math.abs(at - from) <= REACH + 1 && !!words[at]?.spelt);
  return {
    absent: new Set([
      ...negations.flatMap((at) => run(at, 1, isDeniable)),
      ...findSuppositions(words).flatMap(({ last }) =>
        run(last, 1, (at) => events.has(at)),
      ),
      ...findDenialsAfter(words).flatMap(({ first }) => run(first, -1, isDeniable)),
    ]),
    negated: new Set(negations.flatMap((at) => [...near(at, 1), ...near(at, -1)])),
  };
}
