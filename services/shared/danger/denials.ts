/**
 * Finds the words of a report that are denied, such as "gas" in "no smell of gas". `text/phrase-finder.ts` explains the
 * notation of the phrase lists.
 */
import { createPhraseFinder, type Word } from "../text/phrase-finder.ts";

const findNegations = createPhraseFinder(`
  no/not/never/without/nobody/nothing/isnt/arent/dont/doesnt/didnt/cant/cannot/wont/couldnt/wouldnt/hasnt/unable/neither/fails/refuses
  kein*/nicht/nich/net/nie/ohne/weder/niemand/nichts
  не/немає/нема/без/жодн*/ні/ніхто/нічого/неможливо`);
/**
 * Finds the words that count as denied if they directly follow a negation. The denial continues as long as the next
 * word is in this list, so "no sign of fire" denies "sign", "of" and "fire". Water, power and heating are not listed,
 * because "no water" reports a problem.
 */
const findDeniableWords = createPhraseFinder(`
  gas/fire/flames/smoke/smell*/leak*/flood*/spark*/burning/burnt/burst/trapped/danger*/any/a/an/the/more/longer/of/like/sign/signs/or/nor/is/one/on/visible
  gasgeruch*/geruch*/riech*/feuer/flammen/rauch*/brand/brandgeruch*/brennt/verbrannt/funken/überschwemm*/kurzschluss/*rohrbruch/eingeschlossen/gefahr/nach/mehr/von/ein*/anzeichen/oder/noch/ist
  газ/газу/газом/запах*/пахне/чути/дим/диму/димом/вогонь/вогню/пожеж*/горить/іскр*/витоку/загазован*/застряг/ніяк*/жодн*/ознак*/більше/вже/уже/чи/або/ані`);
/** Finds denials that come after the thing that they deny, as in "the smell is gone". */
const findTrailingDenials = createPhraseFinder(`
  is/has gone | ist weg | nicht vorhanden/feststellbar/festgestellt/wahrnehmbar
  немає/нема/відсутн*/зник . | не відчува*/виявлен*/пахне/чути`);

/**
 * Finds phrases such as "in case of", which introduce a hypothetical event. In "in case of fire", the fire is then
 * treated as absent, as it is in "no fire".
 */
const findHypotheticalMarkers = createPhraseFinder(`
  in case of | in the event of | im falle eines/einer/von
  у/в/на разі/випадку/випадок/случае | призвести до | привести к`);
const findHypotheticalEvents = createPhraseFinder(`
  a/fire/flood* | brand*/feuer* | виникнення/возникновения/пожеж*/пожар*/вибух*/займання`);

/**
 * The maximum number of words between a negation and the verb that it negates. Both directions are searched, because in
 * German the verb comes first.
 */
const MAX_NEGATION_DISTANCE = 3;

export interface Denials {
  /**
   * The positions of the words for things that the text says are not there. Examples are "gas" and "smoke" in "no smell
   * of gas or smoke", and "газу" in "запаху газу немає" (there is no smell of gas). In "not sure, gas smell", nothing
   * is absent.
   */
  absent: ReadonlySet<number>;
  /** The positions of the words that are near a negation in the same clause. */
  negated: ReadonlySet<number>;
}

/** Returns the positions of the words that are denied, and of the words that are near a negation. */
export function findDenials(words: readonly Word[]): Denials {
  const deniablePositions = new Set(findDeniableWords(words).map(({ first }) => first));
  const eventPositions = new Set(findHypotheticalEvents(words).map(({ first }) => first));
  const negations = findNegations(words).map(({ first }) => first);
  const collectPositions = (
    from: number,
    step: number,
    shouldContinue: (position: number) => boolean,
  ): number[] => {
    const positions: number[] = [];
    for (let position = from + step; shouldContinue(position); position += step)
      positions.push(position);
    return positions;
  };
  const isDeniable = (position: number): boolean => deniablePositions.has(position);
  const collectNearby = (from: number, step: number): number[] =>
    collectPositions(
      from,
      step,
      (position) =>
        Math.abs(position - from) <= MAX_NEGATION_DISTANCE + 1 &&
        !!words[position]?.normalized,
    );
  return {
    absent: new Set([
      ...negations.flatMap((position) => collectPositions(position, 1, isDeniable)),
      ...findHypotheticalMarkers(words).flatMap(({ last }) =>
        collectPositions(last, 1, (position) => eventPositions.has(position)),
      ),
      ...findTrailingDenials(words).flatMap(({ first }) =>
        collectPositions(first, -1, isDeniable),
      ),
    ]),
    negated: new Set(
      negations.flatMap((position) => [
        ...collectNearby(position, 1),
        ...collectNearby(position, -1),
      ]),
    ),
  };
}
