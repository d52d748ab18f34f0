/**
 * Model-labelled searches and questions about notices that no word and no rule was tuned on, in the notation of the other
 * sets. They are measured only: add nothing to the thesaurus for their sake.
 */
import { rowsOf } from "./search-texts.ts";

export const FRESH_TEXTS = rowsOf(`
boiler | Annual boiler check | An engineer from Hartley & Sons will service every boiler on 4 and 5 February. The visit takes twenty minutes. To change your slot, ring 020 7946 0321.
terrace | Roof terrace reopens | The roof terrace opens again on 1 April. It is locked at 22:00. Glass bottles are not allowed up there.
visitors | Visitor parking | Visitors may park in the three bays marked V for up to 24 hours. Permits are free from the concierge. Other cars will be towed.
moving | Moving in or out | Tell the office five days before you move, so that we can pad the lift. Vans may stand in the driveway between 8:00 and 18:00.
xmas | Christmas trees | Leave your Christmas tree by the gate on 7 January, without decorations. The council takes them away for free.
storage | Storage cages | Four storage cages in the basement are available to rent for £15 a month. Petrol and paint must not be kept there.
legionellen | Trinkwasserprobe | Am 9. März entnimmt ein Labor Proben, um das Trinkwasser auf Legionellen zu untersuchen. Betroffen sind nur die Wohnungen im obersten Stock.
raum | Gemeinschaftsraum | Der Gemeinschaftsraum kann für Geburtstage gemietet werden und kostet 25 Euro pro Abend. Er bietet Platz für 30 Personen. Den Schlüssel hat Frau Lenz.
beete | Hochbeete | Im Garten gibt es sechs Hochbeete für Gemüse. Wer eines möchte, meldet sich bis zum 15. Februar beim Beirat. Gießkannen stehen im Schuppen.
notdienst | Notdienst am Wochenende | Bei Heizungsausfall oder Rohrbruch erreichen Sie am Wochenende den Notdienst unter 0800 555 0123. Unnötige Einsätze werden berechnet.
maler | Malerarbeiten | Das Treppenhaus wird vom 10. bis 21. Mai gestrichen. Bitte nehmen Sie Fußmatten und Bilder in die Wohnung.
wespen | Wespennest | Das Wespennest am Carport wird am Freitag von einem Imker umgesiedelt. Bitte halten Sie bis dahin Abstand.
hot | Гаряча вода | Гарячої води не буде з 3 до 16 липня через випробування мереж. Перерахунок зроблять автоматично.
fee | Внесок на утримання | З 1 січня внесок на утримання будинку становить 9 грн за квадратний метр. Сплачувати треба до 20 числа.
bugs | Дезінсекція | Підвал оброблятимуть від тарганів 22 серпня. Не випускайте котів протягом двох днів.
concierge | Консьєрж | Консьєрж чергує щодня з 8:00 до 20:00. Його телефон 044 555 01 23. У нього можна залишити ключі.
aircon | Кондиціонери | Встановлювати кондиціонери можна лише з боку двору. Потрібна письмова згода правління.
debris | Будівельне сміття | Будівельне сміття не можна кидати в баки. Мішки вивозить перевізник за 80 грн за штуку.
`).map(([id = "", title = "", body = ""]) => ({ id, title, body }));

export const FRESH_SEARCHES = rowsOf(`
boiler | heating engineer visit
boiler | Thermenwartung
terrace | rooftop opening hours
terrace | Dachterrasse
visitors | where can my guests park
visitors | парковка для гостей
moving | removal van
moving | Umzug anmelden
xmas | xmas tree disposal
xmas | Weihnachtsbaum entsorgen
storage | rent a cellar space
storage | комора в підвалі
legionellen | Wasserqualität
legionellen | drinking water test
raum | Partyraum mieten
raum | room for a birthday
beete | Gemüse anbauen
beete | vegetable patch
notdienst | Notfallnummer
notdienst | emergency plumber weekend
maler | Hausflur Anstrich
maler | фарбування під'їзду
wespen | Wespen
wespen | wasps nest
hot | відключення гарячої води
hot | kein Warmwasser
fee | квартплата
fee | скільки платити за утримання
bugs | труїти тарганів
bugs | cockroaches
concierge | вахтер
concierge | консерж телефон
aircon | поставити кондиціонер
aircon | Klimaanlage
debris | куди подіти сміття після ремонту
debris | Bauschutt
- | piano lessons
- | Zahnarzt
- | манікюр
`).map(([text = "", query = ""]) => ({ text, query }));

export const FRESH_QUESTIONS = rowsOf(`
boiler | When is my boiler being serviced? | 4 and 5 February
boiler | How long does the boiler check take? | twenty minutes
terrace | When does the roof terrace open again? | 1 April
terrace | Darf ich Flaschen auf die Dachterrasse mitnehmen? | not allowed
visitors | Where can my guests park? | marked V
visitors | What does a visitor permit cost? | free
moving | Do I have to tell anyone before I move out? | five days
moving | Where can the van stand? | driveway
xmas | What do I do with my Christmas tree? | by the gate
xmas | Wann werden die Weihnachtsbäume abgeholt? | 7 January
storage | How much is a storage cage? | 15
storage | Can I keep paint in the basement? | must not
legionellen | Wann wird das Trinkwasser untersucht? | 9. März
legionellen | When is the water tested for legionella? | 9. März
raum | Was kostet der Gemeinschaftsraum? | 25 Euro
raum | Wer hat den Schlüssel zum Gemeinschaftsraum? | Frau Lenz
beete | Bis wann muss ich mich für ein Hochbeet melden? | 15. Februar
beete | Wo sind die Gießkannen? | Schuppen
notdienst | Wen rufe ich am Wochenende bei einem Rohrbruch an? | 555 0123
notdienst | Wie ist die Telefonnummer vom Notdienst? | 555 0123
maler | Wann wird der Hausflur gestrichen? | 21. Mai
maler | When will the stairwell be painted? | 21. Mai
wespen | Wann kommt das Wespennest weg? | Freitag
wespen | Was passiert mit den Wespen? | Imker
hot | Коли не буде гарячої води? | 16 липня
hot | When is there no hot water? | 16 липня
fee | Який внесок на утримання будинку? | 9 грн
fee | До якого числа сплачувати внесок? | 20 числа
bugs | Коли труїтимуть тарганів? | 22 серпня
bugs | Wann wird etwas gegen die Kakerlaken gemacht? | 22 серпня
concierge | Коли працює консьєрж? | 8:00
concierge | Який телефон консьєржа? | 555 01 23
aircon | Чи можна встановити кондиціонер? | з боку двору
aircon | Can I install air conditioning? | з боку двору
debris | Скільки коштує вивезти будівельне сміття? | 80 грн
debris | Чи можна кидати будівельне сміття в баки? | не можна
- | How much does the boiler check cost?
- | How big is the roof terrace?
- | Can I sleep on the roof terrace?
- | Who is the concierge's boss?
- | How many storage cages have a socket?
- | When is the driveway resurfaced?
- | Why is the gate broken?
- | Gibt es im Gemeinschaftsraum einen Beamer?
- | Wie groß sind die Hochbeete?
- | In welcher Farbe wird das Treppenhaus gestrichen?
- | Wann wird der Carport abgerissen?
- | Wer hat den Schlüssel zum Dachboden?
- | Wie warm ist das Trinkwasser?
- | Was kostet ein Hochbeet?
- | Коли не буде холодної води?
- | Яка зарплата консьєржа?
- | Хто ремонтує кондиціонери?
- | Коли фарбуватимуть підвал?
- | Де купити мішки?
- | Скільки котів у підвалі?
`).map(([text = "", question = "", says = ""]) => ({ text, question, says }));
