/**
 * Two long documents and model-labelled questions about them, in the notation of the other sets. They are measured only:
 * tune nothing on them.
 */
import { rowsOf } from "./search-texts.ts";

export const DOCUMENTS = [
  {
    id: "rules",
    title: "House rules",
    body: `These rules apply to all residents of Alder Court and to their guests. The owners' meeting adopted them on 12 June.
Between 22:00 and 7:00, and all day on Sundays, nothing may be heard outside your own flat. Instruments may be practised for two hours a day outside these times.
Dogs and other larger animals may be kept only with the written consent of the management. They must be on a lead in the stairwell and in the yard.
Prams and wheelchairs may stand beneath the stairs, if a passage of one metre stays free. Shoe racks, plants and other furniture must be kept inside the flat.
The front door stays closed, but must never be locked with a key, because it is the escape route. The cellar doors are to be locked at all times.
Washing may be dried on the balcony if it can't be seen from the street. The drying room in the attic is open to everybody, for two days at a time.
Only electric grills may be used on balconies. Flower boxes must hang on the inner side of the railing.
Satellite dishes, awnings and anything else that is fixed to the facade need a resolution of the owners' meeting.
Cardboard is to be flattened before it goes into the blue container. Furniture and mattresses are collected by the city, which you must book yourself.
Residents of the ground floor clear the pavement of snow by 7:00 on working days. Salt is forbidden; there is grit in the box by the gate.
Air your rooms three times a day for five minutes. In frost, the windows of cellar and stairwell stay shut.
Cars may not be washed or repaired in the yard. The wall box may be used by those who have registered with the management, at 42 cents a kilowatt hour.
Children may play on the lawn until 20:00. Football is allowed only with a soft ball.
Whoever is away for more than two weeks leaves a key with a neighbour and tells the management who has it.
Letting a flat to tourists is not permitted. A lodger must be announced to the management within a month.
Smoking is forbidden in the lift, the stairwell and the cellar.`,
  },
  {
    id: "protokoll",
    title: "Protokoll der Eigentümerversammlung",
    body: `Die Versammlung fand am 14. Mai im Gemeindehaus statt. Anwesend oder vertreten waren 812 von 1000 Anteilen.
Die Jahresabrechnung wurde einstimmig genehmigt. Nachzahlungen sind bis zum 30. Juni fällig, Guthaben werden mit dem Hausgeld verrechnet.
Die Erhaltungsrücklage betrug zum Jahresende 84.300 Euro. Die jährliche Zuführung steigt von 12.000 auf 15.000 Euro.
Das Dach über Haus B wird im September neu gedeckt. Den Auftrag erhält die Firma Kranz zum Festpreis von 61.000 Euro.
Zur Finanzierung wird eine Sonderumlage von 30.000 Euro erhoben, die nach Anteilen verteilt wird und am 1. August fällig ist.
Der Antrag, eine Photovoltaikanlage zu errichten, wurde vertagt, bis ein Gutachten zur Statik vorliegt.
Steckersolargeräte am Balkon sind gestattet, wenn ein Fachbetrieb die Befestigung bestätigt.
Die kranke Birke an der Einfahrt wird im Winter gefällt. Als Ersatz wird ein Feldahorn gepflanzt.
Der Vertrag mit der Reinigungsfirma wurde zum Jahresende gekündigt. Die Verwaltung holt drei neue Angebote ein.
Eine Kamera im Eingang wurde mit großer Mehrheit abgelehnt.
In den Beirat wurden Frau Albers, Herr Yilmaz und Herr Novak für drei Jahre gewählt.
Die Rauchmelder werden künftig aus der Ferne geprüft, sodass niemand mehr die Wohnung betreten muss.
Die Tiefgarage wird am 3. Oktober gereinigt. Alle Fahrzeuge sind bis 7 Uhr zu entfernen.
Die nächste Versammlung ist für den 20. April des kommenden Jahres vorgesehen.`,
  },
];

export const DOCUMENT_QUESTIONS = rowsOf(`
rules | Can I play the piano in the afternoon? | two hours
rules | Is a dog allowed? | written consent
rules | May I leave my buggy in the hallway? | one metre
rules | Should I lock the main entrance at night? | never be locked
rules | Where can I hang up my laundry? | drying room
rules | Can I have a charcoal barbecue on my balcony? | Only electric
rules | Do I need permission for a sun blind? | resolution
rules | How do I get rid of an old sofa? | collected by the city
rules | Who has to shovel snow? | ground floor
rules | What does it cost to charge my electric car? | 42 cents
rules | Can I put my flat on Airbnb? | not permitted
rules | What must I do before a long holiday? | leaves a key
rules | Dürfen Kinder auf dem Rasen Fußball spielen? | soft ball
rules | Чи можна курити на сходах? | forbidden
protokoll | Bis wann muss ich die Nachzahlung überweisen? | 30. Juni
protokoll | Wie viel Geld ist in der Rücklage? | 84.300
protokoll | Wer repariert das Dach? | Kranz
protokoll | Wann muss die Sonderumlage bezahlt werden? | 1. August
protokoll | Darf ich ein Balkonkraftwerk anbringen? | Fachbetrieb
protokoll | Was passiert mit dem Baum an der Einfahrt? | gefällt
protokoll | Bekommen wir eine Videoüberwachung? | abgelehnt
protokoll | Wer sitzt im Beirat? | Albers
protokoll | When is the next owners' meeting? | 20. April
protokoll | Muss ich für die Prüfung der Rauchmelder zu Hause sein? | aus der Ferne
- | Is there a fee for keeping a dog?
- | Who cleans the stairwell windows?
- | Can I paint my front door red?
- | Is there a tumble dryer in the attic?
- | Can I put a paddling pool on the lawn?
- | How many people fit into the lift?
- | Where do I get a second cellar key?
- | When is the blue container emptied?
- | Wird das Dach auch gedämmt?
- | Kann ich die Sonderumlage in Raten zahlen?
- | Wie hoch ist die Einfahrt der Tiefgarage?
- | Wer ist der Vorsitzende der Reinigungsfirma?
- | Wann werden die Fenster erneuert?
- | Bekommt der Beirat eine Vergütung?
- | Чи є камера у підвалі?
- | Скільки коштує місце в гаражі?
`).map(([text = "", question = "", says = ""]) => ({ text, question, says }));
