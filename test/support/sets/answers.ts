/**
 * Model-labelled questions: the text that answers it, or `-` if none does | the question | what the answer must contain.
 * Most questions without an answer are about a subject that some text mentions.
 */
import { rowsOf } from "./search-texts.ts";

export const QUESTIONS = rowsOf(`
lift | How long is the elevator down? | 14 May
lift | Wann ist der Aufzug außer Betrieb? | 14 May
bins | What day is the garbage picked up? | Tuesday
bins | Wann wird das Altpapier abgeholt? | first Friday
quiet | Until when can I drill? | 18:00
quiet | Ab wann ist Nachtruhe? | 22:00
pets | Am I allowed to have a dog? | written consent
pets | Чи можна тримати кота? | no permission
parcels | Where do I find my package? | lockers
parcels | Wo werden Pakete abgegeben? | lockers
laundry | How much is it to do a load of washing? | 2.50
laundry | До котрої працює пральня? | 21:00
bikes | Where can I keep my bike? | shed
bikes | Wo kann ich mein Fahrrad abstellen? | shed
keys | What does a new key cost? | 45
keys | I locked myself out, who do I call? | 555 0142
bbq | Can I grill on my balcony? | forbidden
bbq | Darf man im Garten grillen? | brick one
guest | How much is the guest flat? | 35
guest | Was kostet die Gästewohnung? | 35
internet | When do we get fast internet? | November
rent | By when do I have to pay the rent? | third working day
rent | Коли платити за оренду? | third working day
notice | When do I get my deposit back? | six weeks
notice | Wie lang ist die Kündigungsfrist? | three months
gym | What time does the gym close? | 22:00
gym | Can my kids use the gym? | under 16
smoking | Is it ok to smoke in the cellar? | prohibited
pests | Is anyone doing something about the mice? | bait
pests | When is the exterminator coming? | 9 April
windows | When are the windows getting washed? | 21 September
sublet | Can I put my flat on Airbnb? | not permitted
sublet | Darf ich ein Zimmer untervermieten? | approval
meeting | Wann ist die nächste Eigentümerversammlung? | 18. März 2027
meeting | Where is the owners' meeting? | Gemeindesaal
heating | Ab wann wird geheizt? | 1. Oktober
heating | Коли увімкнуть опалення? | 1. Oktober
water | Wann gibt es kein Wasser? | 6. Februar
water | When is the water turned off? | 6. Februar
bulky | Wann kann ich meine alte Couch rausstellen? | Vorabend
bulky | When is bulky waste collected? | 24. April
caretaker | Wie erreiche ich den Hauswart? | 555 0177
caretaker | What's the janitor's phone number? | 555 0177
garage | Wie teuer ist ein Parkplatz? | 60 Euro
garage | Скільки коштує паркомісце? | 60 Euro
detectors | Wann werden die Rauchmelder kontrolliert? | 11. Januar
detectors | When are the smoke alarms tested? | 11. Januar
snow | Wer räumt den Bürgersteig? | Fa. Nordmann
snow | Wo finde ich Streusalz? | Kiste
costs | Wann kommt die Nebenkostenabrechnung? | 30. Juni
costs | Bis wann muss ich nachzahlen? | 30 Tagen
mould | Was hilft gegen Schimmel? | dreimal täglich
mould | How do I prevent mold? | dreimal täglich
prams | Wo darf der Buggy stehen? | unter der Treppe
prams | Darf ich Schuhe im Hausflur lassen? | verboten
party | Wann ist die Sommerparty? | 3. Juli
charging | Wo kann ich mein E-Auto laden? | Zufahrt
charging | Where can I charge my electric car? | Zufahrt
chimney | Wann kommt der Kaminkehrer? | 15. November
scaffold | Wie lange bleibt das Gerüst? | acht Wochen
scaffold | When does the scaffolding go up? | 2. August
dish | Darf ich eine Sat-Schüssel anbringen? | nicht am Balkon
drains | Mein Klo ist verstopft, wen rufe ich an? | 555 0190
drains | Can I flush wet wipes? | nicht in die Toilette
nameplate | Woher bekomme ich ein neues Klingelschild? | Verwaltung
power | Коли вимкнуть світло? | 17 жовтня
power | When is the power cut? | 17 жовтня
shelter | Де найближче бомбосховище? | Шевченка, 12
shelter | Where is the nearest shelter? | Шевченка, 12
meters | До якого числа подавати показання лічильника? | 25 числа
meters | Bis wann muss ich den Zählerstand melden? | 25 числа
intercom | Де взяти чіп до домофона? | голови правління
intercom | Коли почне працювати домофон? | 5 грудня
playground | Коли відкриють майданчик для дітей? | 20 травня
playground | Wie lange ist der Spielplatz gesperrt? | 20 травня
roof | Коли будуть лагодити дах? | 8 червня
roof | When will the roof be fixed? | 8 червня
cameras | Скільки зберігається відео з камер? | 14 днів
batteries | Куди викинути старі батарейки? | контейнері
batteries | Wohin mit leeren Batterien? | контейнері
generator | Скільки здавати на паливо для генератора? | 200 грн
trees | Коли будуть пиляти дерева? | 14 березня
ramp | Де є пандус? | другого під'їзду
ramp | Is there a wheelchair ramp? | другого під'їзду
office | Коли можна прийти до бухгалтера? | щосереди
office | Де взяти довідку, що немає боргів? | довідку
pigeons | Чи можна підгодовувати птахів? | заборонено
insurance | Що покриває страховка? | пожежу
insurance | Are my belongings insured? | не застраховано
pool | Яка ціна абонемента в басейн? | 900 грн
pool | When is the swimming pool open? | 1 червня
library | Де можна обмінятися книгами? | першому поверсі
barrier | Скільки коштує пульт від шлагбаума? | 350 грн
barrier | Як відчинити шлагбаум? | дзвінком
cleanup | Коли суботник? | 12 квітня
- | What is the wifi password?
- | How much does the gym cost?
- | When does the sauna open?
- | Is there a lift in the garage?
- | How many people fit in the elevator?
- | What is the code for the bike shed?
- | Who won the football match?
- | Can I keep a snake?
- | When is the carpet in the stairwell replaced?
- | How much is the deposit?
- | Wann wird die Miete erhöht?
- | Was kostet der Schornsteinfeger?
- | Wann hat der Hausmeister Urlaub?
- | Wo ist der Sicherungskasten?
- | Darf ich eine Markise am Balkon montieren?
- | Wann wird die Tiefgarage gereinigt?
- | Wie hart ist das Wasser?
- | Gibt es eine Solaranlage auf dem Dach?
- | Wer hat meinen Kinderwagen gestohlen?
- | Wann wird der Keller gestrichen?
- | Коли відключать газ?
- | Скільки коштує ремонт даху?
- | Яка глибина басейну?
- | Чи є в укритті туалет?
- | Який телефон бухгалтера?
- | Коли повірка лічильників?
- | Де найближча аптека?
- | Хто виробник генератора?
- | Чи є камери в ліфті?
- | Який код домофона?
`).map(([text = "", question = "", says = ""]) => ({
  text,
  question,
  says,
}));
