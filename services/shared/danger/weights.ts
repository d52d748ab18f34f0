/** Written by `npm run triage:train`. `model.ts` explains the numbers. */
export const WEIGHTS: string = `
!electricity 0 -3 2 35 3 -2 4 -2 5 -2 6 -2 7 -6 8 -2 9 -2 10 2 12 -2 13 -2 14 -3 15 -2 16 -3 17 -3
!electricity+above 2 2
!electricity+ajar 2 8 8 -2 10 -2
!electricity+appliance 2 2 11 2
!electricity+bare 2 7 10 -3
!electricity+basin 2 8 9 -3
!electricity+beating 13 5 18 -2
!electricity+blocked 2 3
!electricity+broken 1 -3 2 4 10 3 12 3
!electricity+burnt 1 -2 2 8 10 -2
!electricity+cabin 2 6 12 -3
!electricity+ceiling 1 3 2 7 6 3 7 -5 9 -2 10 -2
!electricity+cellar 2 2 6 -2 7 -4 9 -3 10 -2 18 14
!electricity+close 10 4
!electricity+cold 11 3
!electricity+dirt 2 2 16 2 18 -2
!electricity+door 1 8 14 -2
!electricity+drip 2 8 9 -3 10 -2
!electricity+entrance 2 -2 10 2
!electricity+fall 2 3 10 -2 13 2 18 2
!electricity+fire 1 -2 2 -4 10 8
!electricity+fitting 1 8 2 3 14 -3
!electricity+flood 1 -2 2 3 7 -2 10 7 18 -4
!electricity+flow 1 3 2 10 7 -3 9 -2 15 -2
!electricity+gas 2 -3 11 3 13 4
!electricity+heater 11 3
!electricity+help 11 3
!electricity+hold 2 2
!electricity+hot 1 8 2 2 10 -3 11 2
!electricity+injured 13 3
!electricity+inside 2 2
!electricity+key 2 8 15 2
!electricity+lamp 1 3 2 16 7 -3 9 -3 10 -7
!electricity+leak 2 5 7 -2 9 -2
!electricity+leave 2 3 10 -2
!electricity+lift 2 5
!electricity+loose 2 -2 10 8 14 -2
!electricity+lying 2 10 10 -3
!electricity+masonry 2 2
!electricity+meter 2 -6 7 -4 9 8 10 -3 18 11
!electricity+move 2 3
!electricity+much 2 6
!electricity+nobody 16 4 18 -2
!electricity+noise 1 2 2 -9 10 12 17 -2
!electricity+not-work 2 -3 10 4
!electricity+open 2 6 10 -3 16 3 18 -2
!electricity+paper 2 -2 10 3 18 3
!electricity+past 10 5 18 -2
!electricity+person 2 10 6 -3 7 -2 10 -2 14 2 18 -2
!electricity+piece 2 2 6 -2
!electricity+pipe 2 -4 11 8
!electricity+power 2 -3 9 -2 10 10 11 2 18 -2
!electricity+railing 2 2
!electricity+room 2 6 7 -2 10 -2 14 3
!electricity+routine 10 4 18 -2
!electricity+shock 2 16 9 -2 13 -2
!electricity+smell 1 -2 2 8
!electricity+smoke 1 2 2 4
!electricity+socket 1 -3 2 18 9 -2 10 -6
!electricity+soon 18 3
!electricity+spark 1 2 2 11 6 2 10 -2 12 -2 14 -2 18 -2
!electricity+squeak 2 2
!electricity+street 2 8 10 -5
!electricity+stuck 2 5
!electricity+supposed 13 2
!electricity+surface 7 -3 14 4
!electricity+tree 2 2 16 -2
!electricity+wall 2 10 6 -3 10 -3
!electricity+water 2 6 7 -6 13 -2 18 8
!electricity+way 2 -3 6 -2 10 11 18 -2
!electricity+we 1 -2 2 10 7 -2 9 -2 10 4 18 -2
!electricity+wet 2 4 10 -2
!electricity+wire 2 6 6 -3 10 8 14 -2
!electricity+work 2 3
!electricity:0 1 -5 2 25 10 -4 13 -2 16 -2 18 -2
!electricity:1 0 -2 2 8 7 -9 10 6 13 -2 18 7
!electricity:2 2 13 6 -6 8 -2 10 13 14 -3 16 -2 17 -2
!electricity:3 2 30 9 -4 10 -3 11 -2 13 -3 14 -2 15 -2 18 -2
!electricity:4 0 -2 1 3 2 18 5 -2 6 3 9 -2 10 -3 12 -2 14 -3 16 -2 18 -3
!entrance 0 -3 1 -3 2 -2 4 -3 5 -4 6 -2 7 -3 8 15 9 -3 11 -3 14 6 15 -5 16 6 18 2
!entrance+above 8 -6 14 9
!entrance+ajar 3 -2 6 2 8 6 14 -2 15 -2 16 -2 18 6
!entrance+appliance 8 -2 13 8 14 -3
!entrance+basin 9 3 13 3
!entrance+beating 3 -2 6 7 8 -2
!entrance+blocked 8 5 14 -2
!entrance+broken 3 -2 6 -2 8 3 14 2 15 -2 16 13 17 -2 18 -2
!entrance+cellar 5 3 14 3 18 -3
!entrance+close 8 2 15 -2 17 6
!entrance+cold 14 5
!entrance+denied 9 4
!entrance+dirt 8 -4 16 7
!entrance+door 12 3 14 6 15 -2 18 5
!entrance+drip 9 4
!entrance+entrance 3 3 8 8 9 -2 12 -2 14 -2 15 -2 16 8 17 2 18 -3
!entrance+fall 6 -4 8 6 15 4 16 -2 18 2
!entrance+fire 14 3
!entrance+fitting 8 -3 14 7
!entrance+help 6 2 14 -2
!entrance+hold 18 2
!entrance+hot 10 5 18 -2
!entrance+injured 15 8 18 -5
!entrance+intruder 3 11 8 8 14 -6 15 -3 16 -4 17 -2 18 5
!entrance+key 8 -9 10 2 14 -2 17 3 18 14
!entrance+lamp 8 -3 10 15 14 -3 16 -2 18 -2
!entrance+lift 8 -3 12 15 14 -7
!entrance+lock 5 -2 8 9 14 -2 15 -5 18 7
!entrance+loose 6 5 14 -2 16 -2
!entrance+lying 14 -4 16 8 17 -2 18 2
!entrance+masonry 3 -2 8 12 14 -6
!entrance+much 13 3 16 2
!entrance+noise 8 -5 14 -2 16 3 17 6
!entrance+not-close 3 -2 5 -2 8 14 12 2 14 3 15 -2 16 -2 18 -2
!entrance+not-hold 8 5
!entrance+not-leave 8 4 14 -2
!entrance+not-open 8 7
!entrance+not-work 5 -2 8 2 14 9
!entrance+open 6 -2 8 9 14 -3 16 -4
!entrance+paper 16 2 18 2
!entrance+person 3 -2 6 3 8 5 14 3 16 -2 17 -2
!entrance+room 5 -3 8 4 10 2 12 -2 14 8 15 6 18 -4
!entrance+routine 8 -3 14 7 15 -3 18 7
!entrance+socket 10 8 18 -4
!entrance+stuck 14 5 18 -4
!entrance+supposed 14 -2 15 8 18 -5
!entrance+tree 6 5 14 -2 16 -2
!entrance+vehicle 8 -8 10 3 14 -3 16 9 18 8
!entrance+water 3 6
!entrance+way 2 3 8 12 10 -2 14 -3 15 6 16 -2 17 -2 18 -6
!entrance+we 3 3 8 -2 10 5 14 2 15 -2 17 4 18 -4
!entrance+weapon 3 2
!entrance+wire 2 6 8 -2 10 -2
!entrance:0 3 -3 6 2 8 21 12 -2 14 -7 15 -3 16 -2 17 7 18 -3
!entrance:1 0 -2 1 -2 4 -2 5 -2 6 -2 7 -2 8 12 10 2 12 -2 14 -6 15 -3 16 -3 18 15
!entrance:2 8 9 14 -2 17 -2
!entrance:3 0 -2 1 -2 2 -2 3 7 6 -4 7 -2 8 3 9 -2 12 -2 14 3 15 -3 16 15 17 -2 18 -3
!entrance:4 0 -2 1 -2 2 -2 3 -2 4 -2 5 -3 6 -2 7 -2 8 16 9 -2 10 -2 11 -2 12 5 14 10 15 -2 16 -2 17 -3 18 -4
!falling 0 -2 1 -2 3 -2 4 2 5 -3 6 15 7 -2 9 -3 10 -2 11 -2 14 2 15 -2 16 5 17 -3
!falling+above 4 6 6 7 14 -8 16 -2 18 8
!falling+acute 10 2
!falling+appliance 6 -3 13 11 14 -2
!falling+beating 6 2
!falling+blocked 6 -3 9 2 14 4
!falling+broken 8 6 14 -7 16 8
!falling+burst 6 2
!falling+ceiling 6 8 9 -2 14 -5 16 4
!falling+cellar 2 4 14 -3 16 -2 18 2
!falling+close 6 2 12 4 16 -2
!falling+collapse 6 4 14 -2
!falling+crack 14 4
!falling+denied 6 -3 14 3 18 5
!falling+dirt 6 2 8 -2 14 -3 16 10
!falling+door 6 4 8 -3 16 4
!falling+drip 6 -2 7 7 9 -2 14 -2
!falling+entrance 6 8 8 11 14 -9 16 -3
!falling+fall 4 4 6 7 16 -2 18 4
!falling+fitting 14 4 16 -2
!falling+floor 1 3 6 -4 7 3 14 4 16 -3
!falling+gas 6 -2 13 3
!falling+hedge 6 16 14 -4 16 -9
!falling+help 6 10 14 -6
!falling+ice 6 14 13 5 14 -2 16 -3 18 -2
!falling+injured 4 4
!falling+intruder 6 -3 15 6 18 -2
!falling+lamp 6 -2 10 7 18 -2
!falling+lift 6 -3 12 7 14 -2
!falling+little 6 -9 14 17 18 -2
!falling+loose 6 8 9 -2 14 3 16 3 18 -2
!falling+masonry 8 3 14 9 18 -2
!falling+meter 6 -2 13 3 18 3
!falling+move 6 -2 14 4
!falling+much 6 2 13 2 15 2 16 5 18 -2
!falling+noWater 13 3
!falling+nobody 12 3 14 -2 16 3
!falling+noise 6 2
!falling+not-breathe 16 3
!falling+not-open 6 -3 14 4
!falling+not-stop 6 -2 7 4
!falling+open 6 3 8 4 14 -4 16 3
!falling+paper 14 2 18 3
!falling+person 4 -2 6 -3 10 2 14 2 16 -4 18 7
!falling+piece 6 8 14 -2
!falling+pipe 6 -2 7 5
!falling+railing 6 17 14 -2 16 -2 18 -2
!falling+room 1 2 6 -5 7 -2 14 14 16 -2
!falling+routine 6 -7 12 2 14 11 16 -2
!falling+safety 6 -4 14 5 18 2
!falling+smoke 1 4 6 -3
!falling+soon 6 5 10 2 14 -2
!falling+spark 2 -6 6 8
!falling+squeak 6 4 14 -2
!falling+street 6 3 14 3
!falling+stuck 7 3
!falling+supposed 18 4
!falling+surface 6 -4 13 2 14 4
!falling+tobacco 16 3
!falling+tree 4 -2 6 7 14 2 16 8 18 -3
!falling+vehicle 6 4 15 4 18 -4
!falling+wall 2 2 6 2 7 2 16 -3
!falling+water 6 -4 7 6 14 -2 18 3
!falling+way 6 8 14 -2 16 3
!falling+we 6 -2 16 -2 18 10
!falling+wire 2 13 6 -6 10 -2
!falling+work 6 3 9 3
!falling:0 0 -2 1 -2 2 -2 3 -2 4 5 5 -2 6 14 7 -3 11 -2 12 -2 14 -2 16 -4 17 -2 18 6
!falling:1 4 -2 5 -2 6 11 8 -2 9 -3 10 -2 13 -2 14 6 15 -2 16 6 18 -3
!falling:2 3 -2 4 -2 5 -2 6 9 8 3 9 -2 10 -2 17 -2 18 2
!falling:3 6 9 14 -8
!falling:4 6 9 14 8 16 -3
!falling:5 2 -2 6 21 8 -2 13 8 14 -3 16 -4 18 -3
!falling:6 6 9 10 4 14 -4 16 -2
!fire 1 31 2 -2 3 -3 4 -3 5 -4 6 -4 7 -4 8 -3 9 -2 10 -2 12 -3 14 -2 15 -2 17 -3 18 8
!fire+above 1 7 14 -2 16 10 18 -7
!fire+acute 1 3 4 -2
!fire+ajar 14 4
!fire+alarm 0 2 1 9 15 3
!fire+appliance 1 6 7 -2 13 8 18 -3
!fire+basin 9 2
!fire+battery 15 10 18 -2
!fire+blocked 1 -5 9 3 12 3 14 5 15 -2
!fire+broken 1 -2 2 3
!fire+burn 1 13 5 -2 10 2 13 5 14 -2 16 -4
!fire+burnt 1 10 2 2 16 -3
!fire+cabin 1 5 12 -3 18 3
!fire+calling 1 -2 9 5 18 -2
!fire+ceiling 1 12 2 -4 6 -3
!fire+cellar 1 16 2 -2 18 -6
!fire+close 1 -3 16 12 18 -6
!fire+collapse 1 3
!fire+denied 1 -2 13 3
!fire+dirt 1 13 14 -2 16 5 18 -10
!fire+door 1 14 14 3 15 -3 16 2 18 -4
!fire+entrance 1 4 15 3 18 -4
!fire+fall 1 10 11 5 13 -2 16 -3 18 -4
!fire+fire 1 13 2 -2 5 -2 6 -2 7 -3 15 -2 17 -2 18 7
!fire+fitting 1 14 14 -2 16 -4
!fire+flood 1 -7 2 -3 7 -4 10 5 13 3 17 2 18 10
!fire+floor 1 5 6 -3 12 5 16 -2 18 -2
!fire+flow 1 14 2 -4 13 -5
!fire+gas 1 -8 13 11
!fire+heater 0 2 1 -3 11 5 18 -3
!fire+hedge 1 8 16 -2 18 -2
!fire+help 1 -7 9 2 10 -3 11 7 14 2 16 6
!fire+hot 1 5 2 -2
!fire+ill 0 2 17 4 18 -2
!fire+inside 1 2
!fire+key 15 2
!fire+lamp 2 -3 10 3 11 9
!fire+lift 1 9 16 -2
!fire+little 1 2 17 -4 18 7
!fire+loose 1 2 6 -2 14 6
!fire+lying 1 4
!fire+masonry 1 -2 16 4 18 -2
!fire+monoxide 0 6 1 -2
!fire+much 1 13 13 2 16 -3 18 -3
!fire+nobody 1 -4 16 -2 18 11
!fire+noise 1 -3 18 8
!fire+not-leave 1 5 5 -2 18 -2
!fire+not-open 1 6 15 3 16 -2 18 -3
!fire+not-work 1 2 7 -2 13 5 18 -2
!fire+open 1 4 10 -2 16 5 18 -3
!fire+paper 1 -9 13 3 18 9
!fire+past 1 -8 11 5 14 8 16 2 18 3
!fire+person 1 6 4 -2 14 -2 16 9 18 -3
!fire+piece 16 3 18 -2
!fire+pipe 1 -2 9 5 18 -2
!fire+ringing 0 2 1 9 15 3
!fire+room 1 10 6 -2 15 -3 16 7 18 -3
!fire+routine 1 -11 10 -3 11 2 16 7 18 10
!fire+safety 1 4
!fire+sewage 9 9 18 -5
!fire+smell 0 -2 1 16 16 -6 18 -2
!fire+smoke 1 10 4 -2 6 -2 10 -2 13 -3 14 -2 15 -2 16 7 18 5
!fire+socket 1 -8 2 14 16 -2
!fire+spark 16 -2
!fire+street 1 9 14 -2 16 2 18 -3
!fire+stuck 1 -2 14 3 16 3
!fire+supposed 1 -8 12 2 14 2 15 -2 16 7 18 5
!fire+surface 1 5 14 -2
!fire+tobacco 1 -13 16 20
!fire+tree 2 2 16 -2
!fire+vehicle 1 2 9 2 12 2 14 2 15 -2 18 3
!fire+wall 14 14 16 -4 18 -4
!fire+water 1 2
!fire+way 1 4 2 -3 6 -2 10 3 14 5 16 2 18 -2
!fire+we 1 4 2 -2 5 -2 7 -2 13 3 16 7
!fire+wire 2 -5 10 7
!fire+work 1 4
!fire:0 0 -2 1 20 2 -4 3 -2 4 -2 5 -3 6 -3 7 -4 8 -2 10 -2 12 -2 14 3 15 -3 17 -3 18 10
!fire:1 0 -3 1 24 3 -2 4 -3 5 -3 6 -3 7 -2 8 -2 9 -2 11 -2 12 -2 14 -4 15 -3 16 5 17 -2 18 4
!fire:2 0 -2 1 16 2 3 16 -5 18 -2
!fire:3 1 7 2 -3 4 -2 10 -4 11 5 14 2 15 -2 16 3 18 -3
!fire:4 0 4 1 12 5 -2 15 4 17 -2 18 -2
!gas 0 29 1 -3 2 -2 7 -3 9 -2 10 -2 11 -4 13 -3 14 -2 16 -3 17 -2 18 7
!gas+alarm 0 6 1 -2
!gas+appliance 0 7 11 3 13 -3 18 -3
!gas+basin 0 3
!gas+beating 13 3
!gas+broken 0 9
!gas+burnt 0 4 11 -2
!gas+cellar 0 13 17 -2 18 -4
!gas+close 0 2 16 -2
!gas+cold 0 -2 11 6
!gas+collapse 13 4 18 -2
!gas+dirt 0 4
!gas+door 15 5 18 -4
!gas+fall 0 -3 11 3 13 2
!gas+fire 0 3 1 -2
!gas+fitting 0 5
!gas+flow 0 4 11 -2
!gas+gas 0 9 7 -2 13 -2 16 -2 18 5
!gas+gush 0 7 7 -5 16 3 18 -3
!gas+heater 0 5 11 -7 18 10
!gas+help 11 5
!gas+hiss 0 2
!gas+hot 0 -2 11 5 13 -2
!gas+ill 0 9 11 -3
!gas+injured 0 -2 13 2 18 2
!gas+inside 0 3
!gas+lamp 0 2
!gas+leak 0 10 13 -5
!gas+masonry 0 -2 18 4
!gas+meter 13 2 15 2
!gas+monoxide 0 13 1 -2 18 -2
!gas+much 0 4
!gas+nobody 13 4 18 -3
!gas+noise 0 6 17 -3 18 2
!gas+not-stop 0 11 13 -2 18 -3
!gas+open 0 4
!gas+paper 0 -2 18 3
!gas+past 18 4
!gas+person 0 6 11 2 15 2 18 -2
!gas+pipe 0 6 9 -2 11 3 13 -2
!gas+power 0 -2 11 5 13 -2
!gas+railing 0 -2 18 4
!gas+ringing 0 9 1 -2
!gas+rise 0 2
!gas+room 0 -7 11 -2 16 -2 18 16
!gas+routine 15 2 18 3
!gas+smell 0 10 16 -3 18 -2
!gas+spark 13 3
!gas+street 18 2
!gas+stuck 0 3
!gas+sulphur 0 7 16 -3
!gas+supposed 0 4 1 -2 13 2
!gas+surface 14 2
!gas+vehicle 0 2 15 4 18 -4
!gas+wall 14 2 16 3
!gas+water 0 2 11 2
!gas+way 0 5 16 -6 18 3
!gas+we 0 8 18 -2
!gas+work 0 3 18 4
!gas:0 0 24 11 -2 13 -2 16 -8 18 -4
!gas:1 0 14 7 -4 9 -2 11 -4 13 -2 16 -2 17 -2 18 14
!gas:2 0 10 1 -2 11 5 13 -2
!gas:3 0 12 18 -2
!gas:4 0 19 1 -2 11 -8
!gas:5 0 22 1 -3 15 -2 18 -3
!medical 2 -3 3 -2 4 34 5 -2 6 -4 7 -4 8 -3 9 -2 10 -3 11 -3 12 -3 13 -2 14 -2 15 -2 16 -2 17 -3 18 4
!medical+above 4 3 18 -2
!medical+acute 0 -2 4 14 9 -2 14 -2 16 -2 18 4
!medical+appliance 13 6
!medical+basin 4 -2 9 5 18 -2
!medical+beating 3 6 4 -2 13 2 17 -3
!medical+blocked 4 -5 13 2 14 -2 18 9
!medical+broken 14 2
!medical+burnt 10 2
!medical+burst 18 4
!medical+calling 3 3 4 2 5 5 9 3 12 -2 17 -3 18 -2
!medical+ceiling 16 3
!medical+cellar 1 2 4 -2 18 4
!medical+cold 11 2 18 -2
!medical+collapse 4 10 18 -2
!medical+dirt 4 2 16 4
!medical+door 4 3 18 -2
!medical+fall 4 10 14 -3 15 4 16 -2
!medical+fire 1 -2 9 5 18 -2
!medical+fitting 4 -2 9 3 14 3
!medical+floor 4 -2 9 3
!medical+flow 4 3 7 -2 12 3 13 2
!medical+gas 0 -2 13 2 18 4
!medical+heater 0 14 4 -8 11 -3
!medical+help 3 3 4 5 5 5 9 3 12 -2 17 -3 18 -3
!medical+hotWater 11 3
!medical+injured 0 -2 4 4 6 -2 7 -2 14 2 18 7
!medical+inside 4 2 5 2 18 -2
!medical+intruder 4 -2 15 11 18 -4
!medical+lamp 10 3
!medical+leak 9 3 18 -2
!medical+lifeless 0 7 4 11 11 -2 12 -2 16 -4 18 -2
!medical+lift 4 -3 5 7
!medical+little 4 -2 9 2 11 2 12 4 18 -3
!medical+loose 16 3
!medical+lying 4 12 16 -5
!medical+masonry 4 6
!medical+much 4 9 14 7 18 -7
!medical+nobody 18 3
!medical+noise 4 -4 15 4 17 8 18 -5
!medical+not-breathe 0 -2 1 11 4 9 7 -2 18 -3
!medical+not-close 14 2
!medical+not-move 4 3 12 3
!medical+not-rise 4 5
!medical+not-work 4 7 16 -2
!medical+open 4 3 15 4 18 -3
!medical+paper 4 -14 12 2 16 3 17 4 18 12
!medical+past 4 -6 9 4 18 8
!medical+person 0 2 4 16 12 -2 17 -2 18 -3
!medical+pipe 1 -2 9 5 18 -2
!medical+room 4 16 5 -2 7 -2 18 -5
!medical+routine 4 -9 18 12
!medical+smoke 1 3 4 -2
!medical+soon 10 2 14 2
!medical+spark 13 3
!medical+squeak 13 3
!medical+street 4 -9 9 -2 14 5 16 -2 18 13
!medical+stuck 4 4 18 -3
!medical+supposed 0 -2 4 -10 14 8 15 3 18 4
!medical+surface 16 3
!medical+tobacco 16 3
!medical+tree 4 2 18 -2
!medical+vehicle 4 -10 9 -2 14 -2 15 4 16 -2 18 17
!medical+wall 4 9
!medical+way 0 -2 1 9 7 -2 15 2 16 -2 18 2
!medical+we 0 6 7 -2 11 -2 12 2 18 3
!medical+wet 4 -2 9 3
!medical+work 4 2 18 5
!medical:0 0 6 1 9 2 -2 3 -2 4 20 5 -2 6 -2 7 -2 9 -2 10 -2 11 -3 12 -3 14 -2 15 -2 16 -2 17 -2 18 -5
!medical:1 0 -2 2 -2 3 -2 4 23 5 -2 6 -2 7 -2 8 -2 9 -3 10 -2 11 -2 14 -3 15 -2 16 -3 18 7
!medical:2 0 -3 1 -2 2 -2 3 -2 4 10 5 -2 6 -2 7 -2 14 2 17 -2 18 9
!medical:3 4 16 16 -4 18 -2
!medical:4 4 17 18 -3
!medical:5 1 -2 3 3 4 4 5 7 9 4 12 -2 17 -4 18 -3
!trapped 0 -2 4 -2 5 27 6 -2 7 -2 9 -2 10 -2 11 -2 12 -5 13 -2 14 -3 15 -3 16 -3 17 -2 18 8
!trapped+above 12 3 18 -2
!trapped+assault 3 3 5 -3
!trapped+basin 5 8 9 -2
!trapped+broken 5 8 12 -3 15 -4
!trapped+burn 1 5 5 -2 18 -2
!trapped+cabin 5 7 12 -3 18 3
!trapped+calling 5 5 12 -3
!trapped+cellar 5 9
!trapped+denied 5 -3 12 3
!trapped+dirt 5 5 12 2 16 -2 18 -2
!trapped+door 5 6 12 2 14 -2 18 -2
!trapped+fall 5 8 14 -2
!trapped+fitting 5 8 14 -2
!trapped+floor 5 2 12 -2
!trapped+flow 5 7 12 -4
!trapped+help 5 2 12 2 18 -2
!trapped+hot 5 3 12 -3
!trapped+inside 12 3
!trapped+key 5 6 15 -4
!trapped+lamp 5 -3 12 8
!trapped+lift 5 13 12 -4
!trapped+lock 5 4 8 3 18 -2
!trapped+loose 5 4 12 -4
!trapped+much 5 2 12 -3
!trapped+nobody 5 -13 12 15
!trapped+not-close 8 4 14 -2
!trapped+not-leave 5 7 12 -2 14 -2 18 9
!trapped+not-move 5 9 12 -6
!trapped+not-open 5 -2 12 -4 18 10
!trapped+not-work 5 -6 12 -8 18 20
!trapped+open 3 3 5 -7 12 5
!trapped+paper 5 -5 12 -2 18 9
!trapped+past 5 -8 12 9
!trapped+person 5 8 18 3
!trapped+room 2 2 5 7 8 2 18 -4
!trapped+routine 12 3 18 -2
!trapped+smell 2 3
!trapped+spark 2 3
!trapped+stuck 5 7 12 3 18 -3
!trapped+trapped 5 13 12 -2 15 -3 16 -2 18 2
!trapped+vehicle 5 -9 12 2 18 12
!trapped+way 5 -8 12 6 18 5
!trapped+we 1 2 12 8 15 -2
!trapped:0 5 22 12 -2 15 -4 16 -3 18 3
!trapped:1 1 2 2 -2 5 12 7 -2 9 -2 10 -2 12 -3 14 -3 15 -2 16 -2 18 12
!trapped:2 5 10 12 5 18 -3
!trapped:3 2 4 5 5 18 -2
!trapped:4 5 6 12 4 18 -2
!trapped:5 5 3 12 3 18 5
!trapped:6 5 7
!violence 0 -3 1 -3 2 -2 3 27 4 -4 5 -4 7 -3 8 -3 9 -2 10 -3 11 -2 12 -3 13 -2 14 -2 15 -3 16 -3 17 3 18 11
!violence+above 3 -3 17 7 18 -2
!violence+ajar 3 -2 6 7 8 -2
!violence+assault 3 19 5 -2 16 -2 18 -3
!violence+basin 3 -2 9 4
!violence+beating 3 2 4 -2 5 -2 7 -2 8 -2 15 -2 17 7 18 9
!violence+broken 3 -2 14 7
!violence+calling 3 16 4 -2 17 -10
!violence+cellar 3 5
!violence+door 17 8 18 -3
!violence+drip 3 -2 9 4
!violence+entrance 3 11 6 5 8 -2 17 -2 18 -6
!violence+fall 3 4
!violence+fitting 3 -2 14 7
!violence+floor 3 -3 17 7 18 -2
!violence+flow 3 6 18 -3
!violence+heater 3 -2 11 4
!violence+help 3 20 4 -2 17 -5 18 -6
!violence+inside 3 2 18 -2
!violence+intruder 3 3
!violence+lift 3 5 5 -3
!violence+loose 3 -2 11 4
!violence+masonry 3 -2 6 7 8 -2
!violence+much 3 7 9 3 18 -5
!violence+noise 3 -7 17 -3 18 12
!violence+open 3 6 5 -3
!violence+paper 3 -3 18 7
!violence+person 1 -2 3 13 4 -2 5 -2 7 -2 8 -2 15 -2 16 -2 17 4 18 5
!violence+ringing 3 5
!violence+room 3 -3 17 -3 18 10
!violence+routine 3 -4 17 -2 18 10
!violence+street 3 5 17 -2 18 2
!violence+stuck 3 3 5 -3
!violence+threat 3 12 18 -2
!violence+tobacco 3 -2 16 4
!violence+tree 9 4 18 -2
!violence+vehicle 3 12 17 -2 18 -7
!violence+wall 3 -6 17 17 18 -2
!violence+way 3 13 16 2 18 -5
!violence+we 5 -3 16 2 17 -3 18 13
!violence+weapon 3 9 16 -2 17 -3 18 7
!violence:0 1 -2 3 33 5 -3 6 -2 7 -2 9 -2 12 -2 14 -2 16 -3 17 -2 18 -6
!violence:1 3 15 16 -2 17 -4 18 9
!violence:2 0 -2 1 -2 2 -2 3 9 4 -3 5 -2 7 -2 8 -3 10 -2 12 -2 13 -2 15 -2 17 8 18 10
!water 0 -2 1 -4 3 -3 4 -3 5 -3 6 -4 7 21 8 -3 9 9 10 -3 11 -3 12 -3 13 -2 14 2 15 -2 18 2
!water+above 7 4 18 -2
!water+appliance 7 4 11 2 13 2 18 -2
!water+basin 7 10
!water+beating 7 5 9 -2 14 -2
!water+blocked 7 -8 9 13 15 5 18 -4
!water+broken 7 8 9 -4
!water+burst 0 -2 7 11 9 -4 11 -3 14 8 16 -2 18 3
!water+cabin 9 5 12 -2 16 -5 18 8
!water+ceiling 1 2 2 2 6 -2 7 4 9 -7 14 7
!water+cellar 7 8 9 -3 14 4 16 5 18 -3
!water+close 9 2
!water+cold 7 -4 11 7
!water+denied 9 3 14 5 18 -4
!water+dirt 0 -2 7 -9 9 10 16 13 18 -3
!water+door 7 4 9 -3
!water+drip 2 2 7 2 9 3
!water+entrance 7 -3 9 3 15 3
!water+fall 4 2 7 -3 9 3
!water+fire 1 -7 2 -3 7 -4 10 5 13 3 17 2 18 10
!water+fitting 7 -4 9 6 14 3 18 -2
!water+flood 1 -3 5 -2 7 10 11 -2 12 -2 16 2 18 5
!water+floor 7 8 9 -3 14 -2 16 5
!water+flow 7 14 9 -12 14 -2 17 7
!water+gas 0 5 7 -5 9 -2 11 2 16 3 17 3 18 -2
!water+gush 7 12 14 -2 18 -2
!water+heater 7 15 11 -7
!water+help 7 -3 9 7 16 3 18 -2
!water+hot 7 -4 11 2 18 5
!water+hotWater 7 4 14 -2
!water+ill 17 4 18 -2
!water+injured 4 3 7 -2
!water+inside 9 -2 18 5
!water+key 15 4
!water+lamp 1 4 2 7 7 -4 9 -3 10 -2
!water+leak 2 2 7 4 11 -2 14 -2
!water+leave 7 5 9 -5
!water+lift 9 5 12 -2 16 -5 18 8
!water+little 7 -2 9 8 14 -3 18 -2
!water+loose 6 -2 7 7 9 3 14 -4
!water+lying 9 -4 16 9 18 -2
!water+meter 7 -4 14 4 17 3
!water+move 16 5 18 -2
!water+much 0 -2 7 7 9 5 18 -2
!water+noWater 9 2
!water+nobody 7 4 9 -4 17 2 18 4
!water+noise 7 -4 17 10 18 -2
!water+not-close 7 11 9 -7
!water+not-move 7 5 14 -2
!water+not-open 7 6 15 2 16 3 18 -3
!water+not-stop 7 11 9 -8
!water+not-work 7 -4 9 5 13 4
!water+open 7 -3 9 2 16 5 17 2
!water+paper 7 -5 11 2 14 2 18 8
!water+past 7 -15 14 12 15 2 16 -2 18 9
!water+person 1 -2 7 -2 9 -3 12 -2 13 -2 14 3 17 11
!water+piece 7 5 18 -3
!water+pipe 0 -2 7 5 13 -2 14 8 18 2
!water+power 10 4 11 3 18 -2
!water+ringing 7 -2 13 6
!water+room 7 15 9 -6 13 -3 16 -2 18 7
!water+routine 7 -7 9 7 10 2 14 4 16 6 18 -6
!water+safety 9 -3 15 8 18 -4
!water+sewage 7 8 14 -2 16 4
!water+smell 7 5 16 -2
!water+smoke 1 6 2 -4
!water+socket 2 13 7 -3 9 -2 10 -5
!water+squeak 7 -4 9 11 14 -2
!water+street 7 -4 9 17 11 3 14 -4 16 -5
!water+stuck 9 -3 14 6 18 2
!water+supposed 7 -5 9 17 11 5 14 -3 16 -6 18 -2
!water+surface 7 -6 14 12
!water+tobacco 16 4
!water+tree 7 2 9 -2
!water+vehicle 7 6 9 3 18 -2
!water+wall 0 -2 7 -4 9 -4 14 16 16 2 18 -3
!water+water 7 7 9 3 16 -2
!water+way 1 -2 2 -3 7 7 9 8 10 2 14 -3 16 -4 17 6 18 -3
!water+we 7 3 9 6 11 2 18 -10
!water+wet 7 8 9 4 14 -2 16 -2
!water+wire 1 -2 2 -2 10 8
!water+work 7 -7 9 9
!water:0 0 -2 1 -5 2 -2 3 -2 4 -2 5 -3 6 -2 7 17 8 -2 9 2 11 -3 12 -3 14 -2 16 3 18 7
!water:1 0 2 2 -2 7 21 11 -2 14 -3 18 -3
!water:2 0 -2 2 -2 6 -2 7 16 9 -4 11 -4 14 10 16 -2 17 -2 18 3
!water:3 7 21 9 -13
!water:4 0 -2 6 -2 7 6 9 11 10 -2 11 2 13 -2 15 -2
!water:5 6 -2 7 10 10 -2 11 -2 14 5 17 4 18 -3
=above 0 -3 1 2 2 -3 3 -3 6 19 8 -2 9 -5 10 -3 11 -4 12 -3 13 -3 14 10 15 -4 16 3 17 -4 18 3
=acute 0 -2 2 -2 3 -2 4 19 5 -2 6 -2 7 -2 9 -3 11 -2 14 -2 15 -2 16 -2 18 6
=ajar 0 -2 1 -2 2 2 3 -3 5 -2 7 -2 8 27 9 -3 10 -2 11 -2 12 -2 14 -4 15 -4 16 -4 18 2
=alarm 0 2 1 5 2 -3 3 -2 4 -2 5 9 6 -2 7 -2 8 -2 9 -4 10 -4 11 -3 12 -4 13 -2 14 -6 15 34 16 -5 17 11 18 -19
=appliance 0 8 2 22 3 -3 4 -3 5 -4 6 -4 7 -3 8 -4 9 -10 10 -4 11 -6 12 -4 13 73 14 -11 15 -6 16 -7 17 -6 18 -27
=assault 3 27 5 -3 14 -2 16 -2 17 -2 18 -5
=bare 2 11 10 -5
=basin 0 -2 1 -2 2 2 3 -2 5 -2 6 -3 7 5 8 -3 9 53 10 -5 11 -4 12 -3 14 -7 15 -4 16 -3 17 -3 18 -17
=battery 0 -2 9 -2 14 -3 15 28 16 -2 17 -2 18 -6
=beating 0 -3 1 -3 2 -2 3 14 4 -3 5 -3 6 2 7 5 8 -3 9 -2 10 -4 11 -2 12 -3 15 -4 16 -2 17 12
=blocked 0 -2 1 -4 4 -3 5 -2 6 -3 9 20 11 2 12 6 13 -2 15 5 16 -4 17 -3 18 -6
=breathe 0 6 1 13 4 18 7 -2 9 4 10 -2 11 -2 14 -3 15 -2 16 -10 17 -2 18 -11
=broken 0 -2 1 2 2 -3 3 -4 5 -2 6 -3 8 6 9 10 10 5 11 -3 12 2 13 -3 14 17 17 -6 18 -15
=burn 0 -2 1 19 2 -2 5 -2 9 -2 10 3 11 -2 13 6 14 -2 15 -2 16 -5
=burnt 1 8 2 6 10 8 11 -2 14 -2 16 -4 18 -4
=burst 0 -2 1 -2 2 -2 4 -2 5 -2 6 11 7 11 10 -2 11 -6 12 -2 13 -2 14 8 15 -2 17 -2 18 -2
=cabin 0 -2 3 -2 4 -2 5 5 6 -2 7 -2 8 -2 10 -2 12 5 14 -2 16 8 17 -3 18 5
=calling 0 -2 1 -3 2 -2 3 4 5 10 6 -2 7 -3 8 -2 9 11 10 -4 11 -3 12 -6 13 -2 14 -5 15 -4 16 -5 17 37 18 -19
=ceiling 0 -2 3 -2 4 -2 5 -2 6 21 7 14 8 -2 9 -7 10 -4 11 -3 12 -2 13 -2 14 15 15 -3 16 4 17 -3 18 -19
=cellar 0 2 1 4 2 -3 3 -3 6 -2 7 15 8 -4 9 -6 10 6 11 -5 13 -3 15 -2 16 10 17 -3 18 -5
=close 0 -2 1 -4 2 -3 3 -2 4 -2 5 7 6 -3 7 -3 8 3 9 2 10 4 11 -2 13 -3 14 -3 15 11 16 -2 17 4
=cold 0 -3 1 -2 2 -2 3 -2 4 -2 5 4 6 -2 7 -5 8 -2 9 3 10 -4 11 44 12 -2 13 8 14 -3 15 -3 16 -4 17 -3 18 -21
=collapse 0 -2 2 -2 4 7 5 -2 7 -2 9 -4 11 -2 12 -2 13 4 14 8 16 -3 17 -2 18 6
=crack 2 -2 6 -4 7 -2 9 -3 10 -2 11 -2 12 -2 13 7 14 37 15 -2 16 -4 17 -2 18 -13
=denied 0 -2 1 -3 2 -2 3 -2 4 -2 5 -4 6 -3 7 -3 8 -2 10 4 11 3 13 3 14 -4 15 -2 16 -2 17 3 18 20
=dirt 0 -2 1 11 2 -3 3 -2 4 -2 5 -2 6 -4 7 -7 8 -2 10 -3 11 -3 12 -3 13 -2 14 -6 15 -5 16 57 17 -4 18 -18
=door 0 -3 2 -4 4 -3 5 13 6 -2 8 3 9 -5 10 -4 11 -5 14 17 15 3 17 5 18 -12
=drip 2 3 3 -2 6 -2 9 22 10 -3 11 6 14 -4 15 -2 16 -2 17 -2 18 -8
=entrance 0 -3 1 -3 2 -3 3 3 4 -3 5 -4 6 6 7 -4 8 16 9 -4 10 -3 11 -4 12 -4 13 -3 14 13 16 3 18 -5
=fall 0 2 1 -2 2 -2 3 -2 4 8 6 8 8 -2 9 -3 12 -3 14 11 15 -2 16 -2 17 -3 18 -5
=fire 0 -2 1 17 2 -3 3 -2 4 -2 5 -2 6 -2 7 -4 8 -2 10 -2 12 -2 14 2 15 -2 17 -2 18 9
=fitting 1 3 2 -2 3 -3 4 2 5 6 6 -2 7 -4 8 6 9 -3 10 -5 11 -3 12 -4 14 26 15 3 16 3 17 -2 18 -21
=flood 0 -2 1 -5 3 -2 4 -2 5 -2 6 -2 7 14 8 -2 9 2 11 -2 12 -2 16 2 18 7
=floor 0 -2 2 -2 3 -2 4 2 6 -2 7 6 8 -2 9 -3 10 -2 11 -2 12 5 13 -3 14 7 15 -3 16 4 17 7 18 -9
=flow 6 -2 7 7 9 9 10 -3 14 -4 15 -4 16 -4 17 3
=gas 0 16 1 -3 2 -3 3 -2 4 -2 5 -2 6 -2 7 -3 8 -2 9 -3 10 -2 12 -2 13 3 14 -4 16 -2 17 -2 18 13
=gush 0 2 7 17 14 -2 18 -3
=heater 0 11 1 -3 2 -3 3 -2 4 -4 5 -3 6 -3 8 -3 9 -7 10 -5 11 73 12 -3 14 -8 15 -5 16 -6 17 -5 18 -24
=hedge 2 -2 5 -2 6 4 7 -2 8 -2 9 -4 10 -6 11 -2 12 -2 13 -2 15 -3 16 30 17 -2 18 -5
=help 0 -3 1 -5 2 -3 3 4 4 3 7 -4 9 3 11 8 12 -2 13 -3 14 3 15 -4 16 -2 17 -5 18 8
=hiss 0 40 2 -2 7 -2 9 -4 10 -2 11 3 13 -8 14 -3 15 -2 16 -3 17 -2 18 -9
=hold 5 -2 6 27 9 -3 11 -2 14 -3 15 -3 16 -4 18 -2
=hot 0 -2 1 6 6 -2 7 -4 8 2 9 7 10 2 11 5 12 -3 13 6 14 -2 15 -3 16 -4 17 -3
=hotWater 0 -2 1 -2 2 -2 3 -2 4 -2 5 -2 6 -2 8 -2 9 6 10 -4 11 57 12 -2 13 -2 14 -6 15 -3 16 -4 17 -3 18 -23
=ice 6 18 13 7 14 -3 16 -4 18 -2
=ill 0 14 9 -2 10 -2 11 -2 17 7 18 -5
=injured 0 -3 1 -2 2 -2 3 -2 4 13 5 -2 6 -2 7 -2 10 -2 11 3 12 -2 14 -3 17 -2 18 8
=inside 5 24 6 -2 7 -2 8 2 10 -2 11 -2 14 -4 15 -2 16 -4 17 -2 18 -5
=intruder 0 -2 1 -2 2 -2 3 8 4 -2 5 -2 6 -5 7 -2 8 5 9 -3 10 -2 11 -2 12 -2 13 -2 14 -8 15 30 16 10 17 -3 18 -13
=key 0 -3 1 -3 3 -3 4 -3 5 -3 6 -4 7 -3 8 -3 9 -6 10 2 11 -2 12 -4 13 -3 14 -10 15 76 16 -5 17 -3 18 -21
=lamp 0 -2 1 -3 2 6 3 -2 4 -3 5 -3 6 -4 7 -4 8 -3 9 -6 10 57 11 6 12 2 13 2 14 -4 15 -5 16 -7 17 -4 18 -23
=leak 0 2 1 -2 4 -2 5 -2 6 -3 7 5 8 -2 9 33 10 -3 12 -2 15 -3 16 -3 17 -3 18 -17
=leave 0 -2 1 -2 5 36 6 -2 8 -2 9 -5 12 -3 13 -2 17 -3 18 -9
=lifeless 0 10 1 -2 4 14 11 -3 12 -3 16 -5 18 -3
=lift 0 -3 1 -2 2 -3 3 -2 4 -4 5 21 6 -4 7 -4 8 -3 9 -6 10 -4 11 -4 12 60 13 -3 14 -9 15 -4 17 -6 18 -20
=lit 1 -2 9 -2 10 43 11 -2 14 -3 15 -2 16 -4 17 -2 18 -17
=little 0 -2 1 -2 2 -2 3 -2 4 -3 5 -3 6 3 7 -4 8 -3 9 8 10 8 11 2 14 5 15 9 16 -4 17 -2 18 -10
=lock 0 -2 1 -2 2 -2 3 -2 4 -2 6 -2 7 -2 8 23 9 -3 10 -2 11 -2 12 -3 13 -2 14 -6 15 17 16 -4 17 -3 18 -2
=loose 0 -3 1 -3 2 -3 3 -3 4 -2 6 18 7 -2 8 -3 9 6 10 -2 11 -2 12 -2 13 -3 14 23 15 -4 17 -4 18 -13
=lying 0 -2 2 9 3 -2 4 12 5 -3 6 -3 7 -3 8 -2 9 -4 10 -6 11 -3 13 -2 15 -2 16 21 17 -4 18 -4
=masonry 0 -3 1 -3 2 -2 3 -3 5 -2 6 30 7 -3 9 -4 10 -3 11 -3 13 -2 14 18 15 -4 16 4 17 -3 18 -14
=meter 0 12 1 -2 2 -5 5 -2 6 -3 7 -4 9 2 10 4 11 -3 14 -2 15 3 16 -3 18 7
=monoxide 0 18 1 -3 18 -2
=move 1 4 6 -2 9 -3 11 -2 14 2 15 -4 16 -2 17 2 18 11
=much 1 3 2 -2 6 2 7 2 8 -2 10 -4 11 -2 12 -2 14 -3 15 -2 16 2 17 3 18 9
=noWater 0 -2 1 -2 2 -2 5 -2 6 -3 7 -4 9 64 10 -4 11 -4 12 -2 13 2 14 -6 15 -3 16 -4 17 -3 18 -22
=nobody 0 -2 1 -3 2 -2 4 -2 5 -8 6 -2 7 5 8 -2 11 2 12 10 14 -6 16 2 18 9
=noise 1 -3 2 -5 3 -4 4 -3 5 -3 6 -3 7 -5 8 -4 9 -5 10 -2 13 2 14 -8 15 -4 16 -5 17 75 18 -23
=not-breathe 0 -2 1 13 4 11 6 -2 7 -2 10 -2 14 -2 16 2 18 -3
=not-close 0 -2 1 -2 2 -2 3 -2 4 -2 5 -3 6 -2 8 15 9 -5 10 -3 11 -2 12 2 13 2 14 20 15 -3 16 -4 18 -6
=not-hold 8 22 9 -2 10 -2 12 5 14 -2 15 -3 16 -3 18 -6
=not-leave 1 2 5 10 9 -2 12 -2 14 -3 15 -2 18 11
=not-move 4 2 5 12 6 -2 7 2 9 -2 10 -2 12 10 14 -4 15 -2 16 -2 18 -3
=not-open 2 -2 5 5 6 -3 7 3 9 -4 10 -3 11 -2 13 2 14 4 15 2 16 -4 17 -2 18 6
=not-rise 4 47 5 -2 7 -2 9 -7 10 -2 11 -2 14 -5 15 -2 16 -2 17 -2 18 -12
=not-stop 0 7 6 -2 7 24 9 -7 10 -2 11 3 13 -2 14 -4 18 -6
=not-work 0 -2 1 -2 2 -4 3 -2 4 13 7 -4 8 -2 10 14 11 2 12 3 13 6 14 -4 15 3 16 -5 17 -4 18 -9
=open 1 3 5 -3 6 -2 7 -4 8 8 9 -4 10 -4 12 -2 13 -2 14 5 15 -4 16 17 17 -4
=paper 0 -2 1 -4 2 -3 3 -2 4 -7 5 -4 6 -3 7 -4 8 -2 9 -2 10 -2 14 4 15 -2 17 2 18 29
=past 0 -3 1 -5 2 -3 3 -2 4 -3 6 -2 7 -10 8 -2 9 3 10 -4 11 2 14 11 15 -2 16 7 18 13
=person 2 -2 3 3 4 7 5 2 6 -3 8 -3 9 -4 10 -4 11 -3 13 -4 14 -7 15 -2 16 3 17 7 18 9
=pest 5 -2 6 -2 7 -2 9 -3 10 -3 11 -2 14 -4 15 -2 16 46 17 -2 18 -18
=piece 6 19 9 -3 10 -2 11 -2 14 2 15 -2 16 3 17 -2 18 -5
=pipe 0 13 1 -2 2 -3 3 -2 4 -2 5 -2 6 -3 7 11 8 -2 9 24 12 -2 13 -3 14 2 15 -3 16 -4 17 -5 18 -14
=power 0 -3 1 -2 2 -4 4 -2 5 -2 6 -2 7 -2 8 -2 9 -5 10 61 12 -3 14 -6 15 -3 16 -4 17 -3 18 -17
=railing 0 -3 1 -2 4 -2 5 -2 6 12 7 -2 8 -2 9 -3 10 -3 11 -2 13 -2 14 36 15 -3 16 -4 18 -16
=ringing 0 4 1 6 2 -2 3 2 4 7 5 4 6 -2 7 -3 9 -3 10 -3 11 -2 12 -4 13 4 14 -3 16 -4 17 14 18 -14
=rise 0 2
=room 2 -2 5 3 6 -2 7 9 8 2 9 -4 10 2 11 4 12 -3 13 -3 16 -2 17 -3 18 2
=routine 0 -3 1 -5 2 -3 3 -3 4 -4 5 -3 6 -5 7 -5 8 -3 9 2 10 4 11 4 12 6 13 -2 15 2 17 2 18 15
=safety 0 -2 2 -2 3 -2 4 -2 5 -3 6 -5 7 -3 8 -2 9 -3 10 -5 12 -4 14 8 15 37 16 -4 17 -3 18 -6
=sewage 0 -2 1 -2 2 -2 6 -2 7 17 9 21 10 -2 11 -2 14 -5 15 -2 17 -2 18 -10
=shock 2 24 9 -3 10 -2 11 -2 13 -2 14 -2 15 -2 18 -2
=smell 0 22 1 3 3 -2 4 -2 5 -3 6 -3 7 -3 8 -2 9 4 10 -5 12 -4 13 -3 14 -6 15 -4 16 28 17 -3 18 -16
=smoke 0 -2 1 15 4 -2 6 -2 7 -2 10 -2 12 -2 13 -3 14 -3 15 -2 16 9 17 -2 18 6
=socket 0 -2 1 -5 2 20 3 -2 4 -2 5 -3 6 -3 7 -3 8 -3 9 -3 10 54 11 -3 12 -4 13 -5 14 -6 15 -4 17 -3 18 -21
=soon 3 3 6 17 10 2 11 -2 14 -6 15 2 16 -3 17 -2 18 -2
=spark 0 -2 1 3 2 15 5 -2 6 2 10 -3 12 -2 14 -2 16 -2 18 -3
=squeak 0 -2 1 -3 2 -2 3 -2 4 -2 6 5 7 -5 8 -3 9 -2 10 13 11 -4 12 6 13 3 14 25 15 -8 16 -6 17 11 18 -23
=stop 7 -3 9 3 14 -2 16 8 18 6
=street 4 -2 5 -4 7 -5 8 3 10 4 12 -4 13 -2 14 26 15 -2 16 -2 17 -2 18 -9
=stuck 1 -3 5 7 7 -3 11 -2 13 2 14 10 15 -3 16 -3 17 -2
=sulphur 0 9 11 -2 14 -3 16 13 17 -2 18 -5
=supposed 1 -6 2 10 4 -5 5 -2 7 -4 9 7 10 -4 13 -3 15 2 17 -2 18 7
=surface 0 -2 2 -2 4 -2 5 -2 6 -4 7 -5 8 -2 9 -4 10 -4 11 -3 12 -3 14 60 15 -3 17 -3 18 -20
=threat 3 34 5 -3 6 -2 7 -2 9 -3 10 -2 11 -2 12 -2 13 -2 14 -6 15 -3 16 -3 17 -4 18 4
=tobacco 0 11 1 -10 2 -2 3 -2 4 -2 5 -2 6 -2 7 -2 9 -3 10 -3 11 -2 12 -3 13 -2 14 -6 15 -2 16 40 17 5 18 -13
=touch 2 26 10 -2 13 -9 18 -5
=trapped 5 18 12 -2 15 -4 16 -2 18 3
=tree 0 -2 1 -2 2 -2 3 2 4 -2 6 3 7 -2 8 -2 10 -5 11 -3 12 -3 14 16 15 -3 16 14 17 -3 18 -2
=vehicle 1 -2 2 -3 4 -6 5 -5 6 -2 8 -5 9 -2 10 9 11 -3 13 -2 14 -2 15 19 18 6
=wall 0 -3 1 -3 3 -4 5 -3 6 20 7 6 8 -2 9 -7 10 -5 11 -3 13 -3 14 23 15 -4 16 12 17 2 18 -25
=water 1 -2 4 -2 5 -3 6 -3 7 12 8 -2 9 39 10 -4 12 -2 14 -4 15 -4 16 -4 17 -4 18 -12
=way 0 -3 1 13 2 4 3 2 4 -3 5 -5 6 4 7 -2 9 -3 10 3 11 -5 12 -3 13 -4 14 5 15 -3 16 16 17 -4 18 -12
=we 4 -3 5 7 7 6 8 -2 10 -2 12 -3 13 -3 14 -5 15 -4 16 -4 18 15
=weapon 3 20 6 -2 7 -2 8 -2 9 -2 10 -2 11 -2 13 2 14 -3 15 -2 16 -3 17 -5 18 9
=wet 0 -2 1 -2 4 -2 5 -2 6 -2 7 17 9 3 10 -3 11 -3 12 -2 13 -2 14 16 15 -3 16 8 17 -2 18 -17
=wire 0 -2 1 -2 2 34 3 -2 4 -2 5 -2 6 -4 7 -3 8 -2 9 -4 10 24 11 -3 12 -2 13 -2 14 -7 15 -3 17 -3 18 -16
=work 0 2 5 -3 7 -2 8 3 9 3 10 5 11 -3 16 -4 17 -6 18 7
above+acute 4 3 18 -2
above+appliance 6 6 14 -3
above+beating 3 -4 6 2 14 -3 17 10 18 -3
above+blocked 6 -2 9 3
above+broken 6 3 9 -2 13 -2 14 7 16 -2
above+burn 1 4
above+burnt 10 7 14 -2
above+burst 6 17 14 -6 18 -4
above+cellar 6 -2 7 -2 9 2 10 5 14 -2 16 -2 18 10
above+close 5 20 6 -2 9 -2 10 4 11 -3 14 5 15 -2 16 -2 17 -2 18 -11
above+cold 5 23 11 -3 14 -3 15 -2 16 -2 18 -5
above+crack 6 7
above+denied 5 -3 6 -3 9 2 16 5 18 6
above+dirt 14 16 18 -7
above+door 1 -6 5 2 8 -6 10 2 14 16 16 6 18 -5
above+drip 9 4 18 -2
above+entrance 6 2 8 -6 14 5
above+fall 4 10 7 -2 14 -5 18 8
above+fire 1 25 14 -2 16 -2 18 -11
above+floor 3 -4 9 -2 14 8 17 7 18 -5
above+flow 1 4 7 4 9 -2 18 -2
above+gas 14 5 18 -4
above+gush 7 5
above+help 14 -2 18 5
above+hold 6 31 14 -3 18 -14
above+ice 6 6 16 -2
above+ill 18 2
above+inside 4 2 5 -3 8 7 16 -2 18 3
above+lamp 6 -2 10 11 14 -3 18 -2
above+leak 6 -3 7 15 9 -6 10 -2 14 12 16 -2 18 -7
above+lift 12 4
above+little 6 26 9 -7 10 -2 11 -2 14 12 15 -2 16 -2 18 -13
above+loose 6 29 14 -15 16 -3
above+masonry 6 23 9 -2 10 -2 14 9 16 -5 18 -10
above+move 18 3
above+much 1 24 14 -4 16 -4 18 -7
above+noWater 13 3
above+noise 6 2 17 4 18 -3
above+not-close 8 -8 14 13
above+not-open 14 19 16 -6 18 -6
above+not-work 1 3
above+open 1 10 5 -3 6 4 8 4 9 -2 14 -5 16 -4 18 4
above+paper 14 6 18 -4
above+person 1 -6 3 -2 4 -2 8 -3 14 -3 15 2 16 4 18 13
above+pest 6 -2 14 -4 16 32 18 -14
above+piece 6 24 14 -3 17 -2 18 -10
above+pipe 9 4 18 -2
above+railing 6 8 18 -2
above+room 1 -4 6 -2 7 20 9 -3 14 -2 16 3 18 -5
above+routine 5 -3 6 -2 9 2 10 2 14 3 16 6 18 -2
above+safety 1 4
above+smoke 1 -12 16 18 18 -2
above+street 6 3 8 7 14 -2 18 -4
above+stuck 1 -3 16 6 18 -2
above+supposed 6 10 7 3 9 -2 14 -2 18 -6
above+surface 6 -2 13 2 14 7 18 -3
above+tobacco 1 -3 6 -2 14 -3 16 25 18 -8
above+trapped 5 9 18 -4
above+tree 6 11 14 -3 18 -3
above+vehicle 5 -2 15 2 16 3
above+wall 6 25 14 -4 16 -2 18 -8
above+water 6 -2 9 2
above+way 6 12 14 -3 16 -6
above+we 1 3 6 10 7 -2 8 3 9 -2 14 -4 16 -3 18 2
above+wet 16 4
above+wire 10 7 18 -3
above+work 5 -2 6 -2 9 3 14 12 18 -4
acute+appliance 13 3
acute+blocked 4 -5 13 2 14 -2 18 8
acute+broken 14 2
acute+cellar 1 5 4 -5 18 3
acute+fitting 14 2
acute+flow 18 4
acute+gas 18 3
acute+help 4 5 18 -3
acute+inside 4 3 18 -2
acute+intruder 15 5
acute+lift 4 -2 12 4
acute+little 12 4 18 -2
acute+much 1 2 4 6 18 -5
acute+noise 4 -3 17 9 18 -5
acute+not-breathe 4 2
acute+not-move 4 -2 12 4
acute+open 4 4 18 -3
acute+paper 4 -12 12 3 17 5 18 11
acute+past 4 -13 18 17
acute+person 4 15 18 -2
acute+room 4 15 18 -7
acute+routine 4 -10 18 14
acute+smoke 1 3 4 -2
acute+squeak 13 3
acute+street 4 -6 13 2 14 -2 18 11
acute+stuck 4 4 18 -3
acute+tree 4 4 18 -3
acute+vehicle 4 -14 14 -2 18 21
acute+way 14 2
acute+we 4 11 18 -2
acute+work 18 3
ajar+appliance 13 3
ajar+basin 13 5
ajar+beating 3 -2 6 7 8 -2
ajar+blocked 8 8
ajar+broken 8 3
ajar+cellar 14 6 18 -5
ajar+close 8 -5 15 -2 17 7 18 3
ajar+dirt 8 11 16 -2 18 -5
ajar+door 15 -2 17 2 18 8
ajar+entrance 3 -3 6 5 8 8 14 -2 17 2 18 -2
ajar+fall 14 -2 15 -3 18 10
ajar+fire 14 5
ajar+hold 18 2
ajar+hot 10 8 18 -3
ajar+key 8 -11 10 2 13 2 14 -3 15 -2 17 4 18 18
ajar+lamp 10 8 18 -3
ajar+lock 8 9 18 -2
ajar+lying 2 5
ajar+masonry 3 -2 6 7 8 -2
ajar+much 13 3
ajar+not-close 8 5 14 -2
ajar+not-open 8 10 18 -2
ajar+not-work 8 3
ajar+person 2 3 8 4
ajar+room 2 2 8 -3 15 11 17 -2 18 -4
ajar+routine 8 -2 14 4 18 6
ajar+socket 2 2
ajar+stuck 14 6 18 -5
ajar+vehicle 10 -3 14 -2 15 -3 18 17
ajar+way 2 7 8 13 10 -4 16 -2 18 -4
ajar+we 14 4 15 -2 17 9 18 -5
ajar+wire 2 13 8 -3 10 -4
alarm+battery 1 -7 14 -2 15 25 18 -4
alarm+cabin 5 24 12 -11 15 -2 16 -3 18 -4
alarm+calling 5 -2 9 -2 15 -3 17 20 18 -3
alarm+door 1 9 15 -4
alarm+lamp 5 -3 12 15 15 -3
alarm+lift 5 18 10 -7 12 5 15 -3 16 -2 18 -3
alarm+monoxide 0 9 1 -3
alarm+much 1 2
alarm+nobody 1 -4 15 5
alarm+not-work 10 8 15 -2
alarm+person 1 6 5 18 12 -8 15 4 16 -3 18 -7
alarm+ringing 0 4 1 9 5 -2 15 5 17 -2
alarm+room 1 9 15 8 18 -5
alarm+routine 9 -2 10 -2 11 -2 14 -3 15 36 16 -2 17 -2 18 -15
alarm+supposed 14 -2 15 22 17 -2 18 -8
alarm+vehicle 10 -2 15 -11 17 28 18 -5
alarm+way 10 -2 14 -3 15 22 16 -3 18 -4
alarm+work 1 3
appliance+basin 2 5 9 -10 13 17
appliance+beating 2 -5 13 9 18 -2
appliance+blocked 7 -2 9 9 13 -3
appliance+broken 0 5 6 5 10 -2 13 12 14 -10 18 -2
appliance+burn 1 -16 13 19
appliance+burnt 2 3
appliance+cabin 12 -2 13 4
appliance+cellar 1 4 2 -2 10 -2 13 16 14 -2 16 -2 18 -4
appliance+cold 2 -2 9 -2 11 -3 13 28 14 -2 15 -2 18 -7
appliance+collapse 13 15 18 -6
appliance+crack 13 20 14 -4 18 -5
appliance+denied 1 -2 10 -2 13 19 16 -5 18 -5
appliance+dirt 13 15 16 -5 18 -4
appliance+door 5 -3 8 -3 13 28 14 -8 18 -3
appliance+drip 9 2
appliance+fall 6 -4 13 18 14 -2 18 -4
appliance+fire 1 13 7 -2 18 -4
appliance+fitting 13 17 14 -10
appliance+flood 7 11 18 -2
appliance+floor 9 5 13 -4
appliance+flow 1 9 9 -2 13 11 18 -5
appliance+gas 0 5 1 -6 2 -3 6 -2 10 -3 11 2 13 17 18 -5
appliance+heater 11 -8 13 18 18 -2
appliance+help 11 3
appliance+hiss 0 31 9 -2 13 -11 14 -2 18 -3
appliance+hot 9 -2 13 24 17 -3 18 -7
appliance+ice 6 -7 13 14
appliance+injured 13 3
appliance+inside 13 7 18 -2
appliance+key 13 3
appliance+lamp 10 -9 13 25 18 -3
appliance+leak 0 10 9 -3 13 6 14 -2 18 -2
appliance+lift 12 -2 13 4
appliance+little 13 8 14 -2
appliance+loose 6 4 13 -2
appliance+masonry 13 8
appliance+meter 6 -2 13 7 18 -2
appliance+much 1 -2 6 -3 7 2 13 10
appliance+noWater 6 -2 9 -4 13 12 14 -3
appliance+nobody 13 9 18 -5
appliance+noise 13 27 17 -13 18 -4
appliance+not-close 8 -3 13 21 14 -5 18 -4
appliance+not-open 5 -3 13 17 14 -2 18 -4
appliance+not-stop 0 4 13 -2
appliance+not-work 2 -2 7 -3 10 -6 11 -2 12 -3 13 34 14 -2 15 -2 18 -5
appliance+open 9 2
appliance+paper 1 -5 11 2 13 7 18 -2
appliance+past 7 -2 13 6
appliance+person 1 2 2 9 13 5 17 -2 18 -7
appliance+piece 13 2
appliance+pipe 0 3 7 2 11 3 13 -4
appliance+power 0 -2 9 -2 10 -4 11 6 12 -2 13 8
appliance+ringing 7 -3 13 19 14 -2 18 -4
appliance+room 7 6 13 9 18 -4
appliance+routine 13 9 16 -2 18 -5
appliance+safety 13 5 18 -2
appliance+shock 2 8 13 -4
appliance+smell 0 24 2 -2 9 -2 16 -4 18 -5
appliance+smoke 1 22 2 -3 13 -11 16 -2
appliance+socket 10 23 13 -11 18 -3
appliance+soon 13 5 17 -2 18 -2
appliance+spark 2 -4 13 9 18 -2
appliance+squeak 13 21 14 -3 15 -2 18 -3
appliance+street 13 5 18 -2
appliance+stuck 10 -2 13 23 14 -4 18 -7
appliance+supposed 2 22 9 -5 13 -6 18 -4
appliance+surface 6 -2 9 -4 13 12 14 -3
appliance+touch 2 27 13 -10 18 -5
appliance+tree 6 -3 13 5
appliance+vehicle 13 3
appliance+water 0 4 2 -2 7 -2 9 -15 10 -2 11 3 13 22 18 -2
appliance+way 13 2
appliance+we 1 -2 2 11 9 -4 13 4 18 -4
appliance+weapon 13 8 18 -2
appliance+wet 9 2
appliance+work 10 6 13 10 17 -2 18 -7
assault+cellar 3 10 18 -2
assault+dirt 3 2
assault+fall 3 7 18 -2
assault+help 3 2
assault+intruder 3 2
assault+lift 3 8 5 -5 12 -2
assault+much 3 6 18 -3
assault+open 3 6 5 -3
assault+paper 3 3
assault+person 3 10 16 -2 18 -2
assault+room 3 4
assault+street 3 5
assault+stuck 3 3 5 -3
assault+tree 3 5 18 -2
assault+way 3 11
assault+we 3 13 5 -4 12 -2 18 -2
bare+broken 2 4 10 -2
bare+lamp 2 6 10 -5
bare+loose 2 2 10 -2
bare+open 2 4
bare+pest 2 3
bare+socket 2 3
bare+street 2 5 10 -3
bare+way 2 4 10 -2
bare+we 2 5
bare+wire 2 13 10 -5
basin+beating 3 -3 7 3 9 3
basin+blocked 7 12 9 13 13 -2 14 -2 15 -2 16 -2 18 -6
basin+broken 0 2 4 9 7 4 9 15 10 -3 14 -5 15 -2 16 -2 18 -6
basin+burst 7 2 9 4 14 -2
basin+cabin 9 7 12 -2 18 -2
basin+ceiling 7 4 9 -3
basin+cellar 7 -3 9 -8 16 20 18 -2
basin+close 7 -2 9 20 14 -2 15 -2 18 -5
basin+cold 7 -4 9 11 11 -2 18 -2
basin+denied 9 14 10 -2 18 -4
basin+dirt 7 -5 9 14 16 -3 18 -2
basin+door 5 -7 9 -5 13 3 14 -2 18 18
basin+drip 3 -2 7 -2 9 23 14 -2 18 -5
basin+entrance 9 7 18 -3
basin+fall 5 2 7 -3 9 2
basin+fire 9 3
basin+fitting 4 -2 5 2 9 5
basin+flood 7 21 9 -13
basin+floor 4 -2 7 3 9 6
basin+flow 5 -2 9 31 11 -2 12 -2 14 -2 15 -2 16 -2 17 -2 18 -11
basin+gas 0 5 9 3 18 -5
basin+gush 7 -5 9 11
basin+help 9 2
basin+hot 7 -4 9 12 11 -2 18 -2
basin+injured 9 3 18 -2
basin+inside 7 2
basin+intruder 9 4
basin+key 13 3
basin+leak 9 20 13 -2 14 -2 18 -5
basin+leave 7 7 9 -5
basin+lift 9 7 12 -2 18 -2
basin+little 7 -4 9 13 14 -2
basin+lock 5 7 9 2 18 -2
basin+loose 9 18 14 -4 18 -4
basin+lying 9 5 18 -4
basin+move 9 3
basin+much 3 -2 7 2 9 2 13 2
basin+noWater 9 6 18 -2
basin+nobody 9 21 18 -8
basin+noise 7 -3 9 3
basin+not-close 7 9 9 -6
basin+not-leave 5 11 9 -2
basin+not-open 5 -2 9 -3 18 10
basin+not-rise 4 24 9 -9 14 -3 18 -2
basin+not-stop 0 3 7 9 9 -3 18 -2
basin+not-work 9 25 10 -3 13 -2 15 -2 18 -8
basin+open 7 7 9 -4
basin+paper 9 7 18 -5
basin+past 9 3
basin+person 3 -3 5 3 7 5 9 10 12 -2 18 -6
basin+pipe 7 -2 9 8
basin+room 7 -2 9 23 10 -2 14 -2 18 -7
basin+routine 9 17 15 -2 18 -10
basin+safety 9 16 15 -3 18 -9
basin+sewage 7 25 9 -16 16 -2 18 -2
basin+shock 2 13 9 -4
basin+smell 0 -3 9 21 10 -2 14 -2 15 -2 16 7 18 -7
basin+socket 9 17 10 -6 18 -3
basin+squeak 7 -2 9 6 14 -2
basin+stop 9 6 18 -2
basin+street 7 4
basin+stuck 9 13 10 -6 18 3
basin+supposed 2 16 9 -4 13 -7
basin+trapped 5 4
basin+tree 3 -3 9 4
basin+vehicle 9 6
basin+water 7 8 9 2 13 4 18 -4
basin+way 9 2
basin+we 2 12 5 -3 7 -6 9 9 11 -2 13 -5 16 -2 18 4
basin+wet 7 4
basin+work 9 -5 18 11
battery+broken 1 3
battery+fire 1 15 18 -5
battery+much 1 2
battery+nobody 1 -4 15 5
battery+person 1 3
battery+ringing 0 -2 1 -10 15 17
battery+room 1 2
battery+smoke 1 2
battery+vehicle 1 3
battery+way 1 4
beating+broken 3 -3 14 11 17 -2 18 -2
beating+burst 7 8 9 -4 14 -3
beating+calling 3 21 4 -2 17 -13 18 -2
beating+cold 11 2 18 -2
beating+door 3 -7 17 14 18 -2
beating+drip 3 -3 9 6
beating+entrance 3 7 6 16 8 -3 14 -3 16 -2 17 -3 18 -7
beating+fitting 3 -2 14 26 16 -2 17 -3 18 -8
beating+floor 3 -5 17 10 18 -3
beating+gas 2 -4 11 2 13 8 18 -3
beating+gush 7 3 9 -2
beating+heater 2 5 3 -2 11 3 18 -3
beating+help 3 23 4 -3 17 -7 18 -6
beating+hotWater 7 6 9 -2 14 -3
beating+leak 9 6 18 -4
beating+loose 3 -3 6 2 11 7 14 -3
beating+masonry 3 -3 6 20 8 -3 14 -4 18 -4
beating+much 3 -2 9 4
beating+open 6 2
beating+paper 3 -2 9 3 14 5 16 4 17 -2
beating+person 0 -2 1 -2 2 -2 3 9 4 -3 5 -2 7 -2 8 -2 10 -2 12 -2 15 -2 17 10 18 3
beating+pipe 7 5 9 4 14 -3 18 -4
beating+railing 14 10 18 -8
beating+ringing 3 5
beating+routine 3 -5 17 -3 18 13
beating+shock 2 9 11 -3
beating+smell 16 7 18 -3
beating+spark 2 -5 13 9 18 -2
beating+street 3 22 7 3 9 -2 14 -5 17 -3 18 -7
beating+supposed 13 3
beating+tobacco 3 -2 16 4
beating+tree 3 -2 9 4
beating+vehicle 3 10 17 -2 18 -2
beating+wall 3 -5 6 -2 14 -3 16 3 17 17 18 -4
beating+water 11 2 18 -2
beating+way 1 -2 3 24 6 -2 7 -2 9 -2 10 -2 14 -2 16 2 17 -3 18 -6
beating+we 3 -6 16 2 17 -3 18 18
beating+weapon 3 10 9 -2 14 -4 16 -2 17 -3 18 12
bias 0 -2 3 -3 4 -2 5 -2 6 -2 8 -3 12 -3 13 -2 14 3 18 17
blocked+broken 6 -3 14 6
blocked+cellar 4 -2 15 -2 18 6
blocked+close 2 2 9 8 18 -2
blocked+denied 11 3
blocked+dirt 7 -2 9 9 16 -3
blocked+door 8 7 9 -2 10 12 14 -3 18 -3
blocked+drip 9 2
blocked+fall 6 -2 7 -2 9 9 15 3 18 -2
blocked+fire 1 -5 9 3 12 3 14 5 15 -2
blocked+flood 7 -8 9 11 15 7 18 -5
blocked+floor 9 5 12 5 13 -3 18 -2
blocked+flow 9 6 13 3 18 -2
blocked+heater 9 -3 11 20 14 -2 18 -4
blocked+intruder 4 -2 15 7 18 -2
blocked+key 2 5
blocked+leak 9 9 13 -7
blocked+leave 9 2
blocked+lift 5 -2 9 -3 12 28 14 -2 15 -2 16 -2 18 -8
blocked+masonry 6 -3 14 6
blocked+move 2 3 6 -3 9 -3 12 3 14 2 15 -2 16 -2 18 10
blocked+much 7 -3 11 5 12 3 14 -2 15 7 18 -6
blocked+nobody 18 3
blocked+noise 15 4
blocked+not-open 8 8
blocked+open 7 -2 9 4 15 4
blocked+paper 7 -3 9 8 18 -3
blocked+past 9 -3 15 8 18 -4
blocked+person 8 2 9 9 14 -2 18 -4
blocked+power 9 -2 10 13 14 -2 18 -3
blocked+room 9 12 18 -3
blocked+routine 7 -3 9 8
blocked+safety 9 -5 14 -3 15 27 18 -10
blocked+sewage 7 19 9 -11 16 -2 18 -2
blocked+soon 10 2
blocked+spark 2 5
blocked+squeak 13 3
blocked+street 4 -5 7 -2 9 4 14 -2 18 7
blocked+supposed 1 -5 9 7 12 2 14 4
blocked+vehicle 1 -6 4 -5 12 2 14 5 18 9
blocked+water 6 -2 7 -5 9 30 11 -2 14 -3 18 -6
blocked+way 6 -2 14 4
blocked+we 2 2 15 5 18 -2
blocked+wet 9 2
blocked+work 6 -2 9 4
breathe+cellar 9 9 16 -3
breathe+dirt 1 19 16 -9 18 -2
breathe+hiss 0 14 9 -2 14 -2 18 -3
breathe+person 4 28 9 -2 18 -10
breathe+pipe 0 14 9 -2 14 -2 18 -3
breathe+sewage 7 -2 9 14 16 -4
breathe+smell 7 -2 9 14 16 -4
broken+burn 1 -4 2 4
broken+burnt 1 -6 2 6
broken+cabin 5 -5 10 16 12 4 14 -2 16 -2 18 -4
broken+cellar 12 4 15 5 18 -2
broken+close 5 -2 8 19 10 -2 14 -6 15 3 16 -2 18 -3
broken+denied 6 -3 8 -2 9 -2 10 3 13 2 14 -3 15 4 16 -3 18 15
broken+dirt 1 34 6 -2 8 -5 9 -3 10 -2 14 -4 16 -4 18 -5
broken+door 5 -4 6 -2 7 -2 8 26 9 -3 10 -4 11 -2 12 -2 14 8 15 -3 16 4 17 -2 18 -9
broken+entrance 3 -3 6 -4 8 7 9 -2 10 3 12 -2 14 8 15 -3 16 9 17 -2 18 -2
broken+fall 6 -2 8 6 10 3 14 5 16 -3 18 -4
broken+fitting 0 -2 1 -2 2 -2 3 -2 4 -2 5 -2 6 -2 8 -5 9 -5 10 -4 11 -2 12 -2 13 5 14 24 15 15 16 -4 17 -2 18 -9
broken+floor 12 3
broken+flow 7 3 9 -2
broken+gas 0 15 7 -2 9 -2 18 -3
broken+heater 10 -2 11 20 14 -6 18 -3
broken+help 6 3 9 -2 14 7 18 -4
broken+hold 2 2
broken+hot 2 2 8 8 10 -2 14 -2
broken+ill 14 9 18 -3
broken+inside 5 3 12 -3
broken+intruder 3 -3 8 18 14 -3 16 -5
broken+key 5 5 9 -2 10 -3 14 -4 15 19 18 -5
broken+lamp 2 3 8 -3 10 34 12 -11 14 -7 16 -2 18 -3
broken+leave 2 4 5 -3 10 -4 14 15 18 -5
broken+lift 2 -2 5 7 6 -2 8 -2 9 -4 10 6 11 -2 12 27 14 -6 15 -2 16 -4 18 -9
broken+little 15 6 18 -3
broken+lock 5 -2 8 23 9 -3 10 -4 11 -2 14 -3 15 15 16 -2 17 -2 18 -10
broken+loose 2 2 6 25 9 -2 10 -4 13 -2 14 -6 16 -5 18 -3
broken+lying 8 -4 10 -2 14 -7 16 29 17 -2 18 -3
broken+masonry 6 -15 8 9 9 -2 14 12 16 13 18 -5
broken+meter 12 5
broken+move 1 8 6 -2 14 6 16 -3 18 -5
broken+much 5 2 6 2 9 2 14 -14 16 16 18 2
broken+nobody 5 3 12 -3
broken+noise 2 -9 10 12 16 4 17 -3
broken+not-rise 4 19 9 -7 14 -2 18 -2
broken+not-stop 0 6 7 18 9 -8 13 -2 14 -3 18 -3
broken+not-work 5 3 12 -3
broken+open 2 3 6 -4 8 4 12 -2 16 8 18 -2
broken+paper 5 3 9 3 12 -4 18 5
broken+past 5 10 9 12 12 -9 14 14 16 -2 18 -17
broken+person 3 -2 5 7 6 -3 8 4 9 -2 10 20 12 -8 14 3 16 -7 17 -2 18 -6
broken+piece 6 -2 14 5 16 2
broken+pipe 0 4 7 20 9 -5 14 -4 18 -3
broken+power 2 7 10 -5
broken+railing 14 13 16 -2
broken+room 5 -3 7 -2 8 22 9 2 10 9 14 -11 16 -2 18 -8
broken+routine 8 -2 10 3 11 2 14 11 16 -2 18 -6
broken+sewage 9 4
broken+smell 1 -3 2 4
broken+smoke 1 2
broken+socket 1 -2 2 2 9 -2 10 31 12 -5 14 -5 16 -2 18 -6
broken+squeak 9 4
broken+street 2 4 8 -3 9 -4 10 11 14 22 15 -3 16 -3 17 -2 18 -12
broken+stuck 11 4 12 -2 14 5 18 -3
broken+supposed 10 2 16 2
broken+trapped 5 9 15 -7
broken+tree 6 23 9 9 14 -15 16 -7 18 -4
broken+vehicle 8 -4 10 -2 14 -5 15 -2 16 17
broken+wall 2 4 6 10 10 -3 14 -8
broken+water 7 9 9 5 12 3 14 -4 18 -4
broken+way 1 -2 2 -2 6 6 9 -5 10 -4 12 -2 14 28 15 -3 17 -2 18 -8
broken+we 1 13 5 3 9 9 12 -3 14 4 15 -4 16 -6 17 -2 18 -9
broken+wire 10 8 17 -2
burn+burnt 1 -4 2 4
burn+cellar 1 6 10 3
burn+collapse 1 3
burn+dirt 1 14 16 -8
burn+door 1 8 10 -2
burn+fall 1 3
burn+fitting 1 5
burn+floor 1 6 16 -2
burn+hedge 1 9 16 -2 18 -2
burn+help 1 14 10 -9
burn+hot 1 3
burn+lamp 1 -4 10 13
burn+much 1 2 2 -2 13 4 18 -2
burn+nobody 1 -7 18 10
burn+not-leave 1 9 5 -4 18 -3
burn+open 1 9 10 -5
burn+paper 1 -5 13 6
burn+past 1 7 18 -2
burn+person 1 8 10 -2 16 -3
burn+room 1 14 16 -2 18 -3
burn+safety 1 7
burn+smell 2 6
burn+smoke 1 9 2 -2 10 -2
burn+socket 1 -4 2 4
burn+street 1 9 16 -2 18 -2
burn+supposed 1 -9 18 13
burn+tobacco 1 6 14 -2
burn+vehicle 1 2 18 7
burn+way 1 7 2 -3 16 -2
burn+we 1 8 5 -3 10 -2 13 4 16 -2 18 -3
burn+wire 1 4 2 -3
burnt+cellar 1 6 2 -2
burnt+dirt 2 2 16 -2
burnt+door 10 12 14 -2 18 -2
burnt+entrance 2 -3 10 4
burnt+fall 10 2
burnt+floor 10 4
burnt+heater 0 7 11 -4
burnt+hot 1 2
burnt+ill 0 4 11 -2
burnt+injured 10 2
burnt+lamp 2 -2 10 23 14 -3 16 -2 18 -5
burnt+lift 1 2
burnt+much 1 5 16 -3
burnt+noise 1 2
burnt+not-open 1 4
burnt+paper 2 2 16 -2
burnt+past 1 7 18 -2
burnt+person 2 2
burnt+power 2 -2 10 2
burnt+smell 0 -2 1 17 16 -5 18 -2
burnt+smoke 1 4
burnt+socket 1 -4 2 15 10 -6
burnt+soon 10 2
burnt+spark 2 3 16 -2
burnt+supposed 10 2
burnt+way 1 7 10 5 16 -5
burnt+we 10 2
burnt+wire 2 3
burst+cellar 7 9 9 -4 14 4 16 -2
burst+cold 11 2
burst+gush 7 5 9 -3
burst+heater 7 17 11 -10 14 -2
burst+help 11 4 18 -3
burst+hotWater 7 5 9 15 11 -6 14 -4 18 -4
burst+injured 18 4
burst+little 9 3
burst+loose 7 8 9 -2 14 -4
burst+masonry 6 17 14 -6 18 -4
burst+much 6 19 7 4 9 -2 14 -4 17 -2 18 -5
burst+not-move 7 5 14 -2
burst+not-work 6 8 18 -2
burst+paper 7 -7 9 -2 14 4 16 3 18 12
burst+past 7 -10 9 11 14 8 18 -3
burst+person 4 -2 9 -3 14 4 18 6
burst+pipe 0 -2 6 -2 7 2 9 -4 14 15 18 5
burst+room 7 2 9 -2 11 2
burst+sewage 7 12 9 -4 16 -3
burst+smell 7 7 9 -3 14 -2 16 7 18 -3
burst+soon 6 2
burst+squeak 6 23 7 -2 14 -5 17 -2 18 -5
burst+street 7 11 9 -6 14 7 18 -8
burst+stuck 7 -4 9 -2 14 8
burst+tree 6 2
burst+vehicle 6 2
burst+wall 7 -10 14 13
burst+water 7 17 9 -6 14 -5
burst+way 7 6 9 -6 16 5 18 -2
burst+we 7 -3 9 -2 14 16 18 -8
cabin+calling 5 7 12 -5
cabin+cellar 5 -4 12 11 16 -2 18 -3
cabin+close 12 -2 14 5 18 -2
cabin+cold 11 6
cabin+denied 5 -2 10 -6 12 9
cabin+dirt 9 5 12 -5 16 4 18 -2
cabin+door 5 5 12 -3
cabin+entrance 16 6 18 -3
cabin+fire 1 10 5 -2 12 -5 18 2
cabin+fitting 12 -4 16 9
cabin+flood 9 5 12 -2 16 -5 18 8
cabin+floor 10 -3 12 3
cabin+flow 9 7 12 -2 18 -2
cabin+hedge 16 4
cabin+help 5 9 12 -6
cabin+hold 12 5 18 -3
cabin+ill 12 -4 18 5
cabin+inside 5 8 12 -4
cabin+lamp 5 -4 12 15 18 -3
cabin+lift 0 -2 3 -2 4 -2 5 6 6 -2 7 -2 8 -2 10 -2 12 5 14 -2 16 8 17 -3 18 5
cabin+loose 5 6 12 -6
cabin+move 12 -4 18 5
cabin+much 5 8 12 -2 18 -5
cabin+nobody 12 3
cabin+not-leave 5 7 12 -2 18 -2
cabin+not-move 5 14 12 -8
cabin+not-open 5 -5 12 -5 18 11
cabin+not-work 5 4 12 -6 13 4
cabin+open 10 4 12 -3
cabin+paper 10 -2 12 4 18 -2
cabin+past 18 4
cabin+person 1 -2 4 -2 7 -2 11 -2 12 -2 15 2 16 7 17 -2 18 7
cabin+power 12 -2 13 4
cabin+railing 12 3 14 4 18 -3
cabin+ringing 5 20 12 -8 16 -4 18 -3
cabin+room 5 -2 11 6 12 -2 14 4 18 -3
cabin+routine 5 -2 12 9 18 -3
cabin+safety 12 -3 15 17 18 -10
cabin+smell 5 -3 12 -9 16 24 18 -4
cabin+socket 10 7 12 -5
cabin+spark 2 11 12 -6
cabin+stuck 5 4 18 -2
cabin+supposed 9 6 16 -5
cabin+surface 12 -3 14 9 18 -2
cabin+tobacco 5 -2 12 -5 16 11 18 -2
cabin+trapped 5 7 12 -4
cabin+tree 5 8 12 -3 16 2 18 -5
cabin+we 5 7 11 2 12 -7 16 -2 18 10
calling+cellar 17 11 18 -3
calling+fire 1 -2 9 8 18 -3
calling+help 3 4 4 4 5 7 12 -2 17 -5
calling+inside 4 -2 5 3
calling+lift 4 -7 5 29 12 -8 17 -4 18 -2
calling+noise 17 9 18 -3
calling+past 1 -2 9 5 18 -2
calling+person 1 -2 3 5 5 14 9 -2 10 -2 11 -2 12 -5 14 -3 15 -2 16 -3 17 19 18 -13
calling+pipe 1 -2 7 -2 9 36 10 -2 11 -2 14 -3 17 -7 18 -8
calling+room 3 -2 4 11 5 -4 17 4 18 -2
calling+tobacco 9 -2 16 -4 17 21 18 -5
calling+wall 4 10 5 -2 17 -2
calm 0 -7 1 -7 2 -5 3 -9 4 -7 5 -4 6 -4 7 -4 8 -6 9 4 10 3 12 -3 13 -3 14 8 15 3 16 3 18 36
ceiling+cellar 2 6 6 8 7 -5 16 -2
ceiling+collapse 6 8 14 -3
ceiling+crack 6 -2 7 -2 14 19 18 -4
ceiling+dirt 0 -2 6 -2 9 -2 14 -4 16 29 18 -6
ceiling+drip 6 -3 7 15 9 -8 14 -2
ceiling+entrance 6 -2 14 14 18 -6
ceiling+fall 4 -2 6 27 7 -3 14 -8 16 -2 18 -2
ceiling+fire 1 7
ceiling+flood 7 -3 14 5
ceiling+flow 1 5 7 6 9 -2 14 -2
ceiling+gush 7 3
ceiling+lamp 1 6 2 10 7 -6 9 -4 10 -2 14 -2
ceiling+leak 2 9 7 -4 9 -3
ceiling+loose 1 2 2 2 7 3 9 -2 14 -5 16 8
ceiling+masonry 6 20 7 -2 16 -5 18 -4
ceiling+meter 7 -3 14 4
ceiling+much 7 12 9 -3 14 -2 16 2 18 -2
ceiling+nobody 6 2 7 3
ceiling+not-breathe 16 3
ceiling+not-open 7 4
ceiling+past 7 -5 9 -5 14 15
ceiling+person 6 2 7 6 14 2 18 -2
ceiling+piece 2 3 6 7 14 -3 18 -2
ceiling+room 1 2 2 -2 6 12 7 18 9 -4 10 -2 11 -2 14 -3 16 -3 18 -7
ceiling+routine 16 6 18 -2
ceiling+safety 16 10 18 -4
ceiling+smell 0 -3 16 3
ceiling+smoke 1 10 2 -3 6 -4
ceiling+spark 2 -9 6 12
ceiling+street 6 -10 14 -5 16 16
ceiling+stuck 6 -2 7 5 14 -2
ceiling+surface 6 -3 7 -6 9 -2 14 25 16 -3 18 -3
ceiling+tobacco 16 5
ceiling+tree 6 -10 14 -5 16 16
ceiling+wall 6 -4 14 8 16 -4
ceiling+water 2 6 6 -2 9 -6 14 11
ceiling+way 1 5 14 -2
ceiling+we 6 -2 7 6 14 3 17 2 18 -3
ceiling+wet 7 5 9 -2
ceiling+wire 2 14 6 -6 10 -2 16 -2
cellar+close 10 5 18 -3
cellar+cold 11 3
cellar+collapse 4 2
cellar+denied 13 2 18 2
cellar+dirt 5 3 16 3 18 -2
cellar+door 1 -2 5 14 6 -2 7 -3 8 -4 9 -3 10 -4 11 -2 12 -2 13 -2 14 21 15 -3 16 -5 17 -3 18 3
cellar+drip 7 -2 9 17 18 -5
cellar+entrance 7 -3 9 3
cellar+fall 5 18 14 -9
cellar+fire 1 23 18 -13
cellar+fitting 5 5 8 -2 14 9 18 -3
cellar+flood 7 29 9 -3 14 -2 16 -5 17 -2 18 -6
cellar+floor 7 -10 16 14
cellar+gas 0 21 17 -3 18 -8
cellar+heater 11 4
cellar+help 3 -2 4 22 5 -2 9 -2 16 -2 18 -7
cellar+hold 10 4 18 -2
cellar+hot 1 2
cellar+intruder 10 -2 15 21 18 -9
cellar+key 15 13 18 -7
cellar+lamp 10 20 14 -2 18 -4
cellar+leave 5 16 14 -7 18 -3
cellar+lift 5 -4 10 -2 12 26 16 -3 18 -6
cellar+lit 10 4
cellar+little 1 4
cellar+loose 2 5 6 6 14 -4 16 -3
cellar+lying 7 -2 9 -4 10 -2 14 -2 16 24 18 -9
cellar+masonry 6 16 7 -2 14 -6 16 -2
cellar+meter 2 -7 7 -5 9 -4 10 -3 12 2 14 3 18 22
cellar+move 9 2
cellar+much 1 4 4 -3 6 2 7 6 9 -4 14 -2 16 3 18 -2
cellar+noWater 7 -3 9 32 10 -2 11 -2 14 -2 15 -2 16 -2 18 -7
cellar+nobody 15 8 16 2 18 -5
cellar+noise 0 8 1 2 2 -2 17 3 18 -4
cellar+not-close 5 5 8 -2 14 -2
cellar+not-hold 12 9
cellar+not-leave 5 3
cellar+open 1 4 7 -6 10 -3 11 2 16 9
cellar+paper 9 -3 16 6 18 2
cellar+past 9 6 14 -2 18 -2
cellar+person 2 -2 3 -2 4 5 6 -2 7 29 10 -3 14 -5 15 -3 16 -6 17 -3 18 -4
cellar+pest 10 -2 14 -2 16 23 18 -7
cellar+pipe 7 -3 9 14 11 3 18 -5
cellar+power 10 20 18 -7
cellar+ringing 3 -2 4 17 18 -5
cellar+room 7 -3 10 6 14 3
cellar+routine 7 -2 9 -2 10 4 11 2 15 3 16 3 17 3 18 -4
cellar+safety 14 2
cellar+sewage 9 11 14 -2 16 2 18 -2
cellar+smell 0 12 1 3 2 -4 7 2 9 -3 10 -3 11 -2 14 -3 15 -2 16 22 17 -2 18 -12
cellar+smoke 1 13 4 -3 16 -2
cellar+soon 9 3
cellar+spark 1 2 2 7
cellar+squeak 5 11 6 2 14 -7
cellar+stop 7 -3 16 -2 18 14
cellar+stuck 0 3 1 -2 5 -3 7 -2 9 -2 12 -2 14 30 15 -2 16 -3 17 -2 18 -9
cellar+supposed 9 3
cellar+surface 7 -3 14 9
cellar+tobacco 0 23 16 -16 18 -2
cellar+trapped 5 10 18 -2
cellar+tree 6 4 14 -2
cellar+vehicle 1 4 10 -2 14 -2 15 15 16 -2 18 -4
cellar+wall 7 -7 14 13
cellar+water 0 -2 1 -2 2 -6 5 -2 6 -2 7 36 9 -16 10 -4 11 -3 13 -2 15 -2 17 -2 18 12
cellar+we 0 5 1 2 5 7 7 5 8 -2 9 -3 11 -2 14 -7 16 -5
cellar+wet 7 -3 9 -2 10 -2 14 -4 16 26 18 -8
cellar+wire 2 7 10 3 16 -2 18 -2
cellar+work 7 9 9 -2 10 8 18 -10
close+cold 5 18 11 -2 14 -2 18 -4
close+denied 16 -2 18 6
close+dirt 0 2 1 -4 5 2 6 2 9 -2 10 3 16 -4 18 7
close+door 1 -2 5 14 6 -2 7 -2 9 4 10 -4 11 -2 12 2 13 -2 14 -5 15 -6 17 -2 18 9
close+entrance 5 -2 9 -2 10 -2 14 -3 15 -4 16 -3 17 19 18 6
close+fall 6 4 14 -2 16 -2
close+fire 1 -4 14 -2 16 12 18 -3
close+fitting 8 -3 9 -2 14 17 15 8 16 -2 18 -8
close+floor 12 3
close+flow 2 -3 10 4
close+gas 15 13 18 -9
close+heater 11 8 18 -2
close+hedge 6 2 14 -2 16 4
close+help 5 -2 12 8 14 -2
close+hot 11 8 18 -2
close+inside 5 2
close+intruder 8 2
close+key 2 3 8 -4 15 -2 17 8
close+lift 5 -3 6 -2 12 12 18 -3
close+lit 10 13 16 -2 18 -7
close+little 10 -2 12 2 14 -2 15 8
close+lock 5 -2 8 11 9 -2 10 -2 14 -6 15 6 16 -2 17 -2 18 7
close+move 2 3
close+much 2 3 5 -2 6 -2 12 4 14 -2 15 -2 18 7
close+noise 17 9 18 -5
close+not-close 8 2
close+not-open 5 6 18 -2
close+not-work 2 -3 5 5 10 3 18 -2
close+open 14 -2 16 6
close+paper 2 -4 12 3 17 7 18 2
close+person 8 5 10 -2 12 3 18 -3
close+pest 16 5 18 -3
close+piece 14 3 18 -2
close+pipe 14 3 18 -2
close+room 8 12 10 -2 12 -2 14 2 16 -3
close+routine 10 7 18 -2
close+smell 0 2 16 -2
close+socket 2 -3 10 4
close+spark 2 3
close+squeak 10 -2 15 9
close+street 15 11 16 5 18 -9
close+stuck 5 2
close+supposed 9 2
close+surface 5 -2 12 -2 14 6 16 9 18 -5
close+tobacco 14 -7 16 14 18 -2
close+tree 6 4 14 -2 16 -2
close+water 9 7 18 -2
close+way 0 2 16 -2
close+we 1 -3 5 10 8 -4 9 -2 10 5 11 -2 14 -5 15 -3 17 12 18 -4
close+wire 2 -2 10 28 14 -2 15 -2 16 -2 18 -10
close+work 5 -3 10 -2 12 5 14 10 15 8 18 -10
cold+fall 0 -2 7 -2 9 2 11 4
cold+fitting 14 5
cold+flow 7 -5 9 5
cold+gas 0 -2 9 -2 11 11 13 -2 18 -3
cold+gush 7 -3 9 3
cold+heater 0 -2 9 -2 11 15 18 -4
cold+help 0 -2 9 2 11 10 18 -3
cold+hot 7 -4 9 16 11 -2 18 -3
cold+hotWater 9 -2 11 10 18 -2
cold+ill 11 3
cold+injured 4 -2 11 4 18 -2
cold+lift 11 6
cold+little 11 9 18 -2
cold+much 7 -3 11 12 18 -2
cold+noise 7 -3 9 3
cold+not-close 8 -2 14 8 18 -2
cold+open 7 -3 9 2 11 4
cold+paper 11 5 18 -4
cold+person 0 -2 9 -2 11 12 14 2 18 -4
cold+pipe 7 -2 9 4 11 4 13 -2
cold+power 9 -2 11 5 13 -2
cold+room 0 -2 5 -2 7 -2 9 -2 10 -2 11 35 12 -2 15 -2 16 -2 18 -11
cold+routine 11 3
cold+street 9 -5 11 8
cold+supposed 9 -5 11 8
cold+water 7 -4 9 6 11 18 13 -2 14 -2 18 -6
cold+we 0 -2 5 -2 7 -3 9 -2 11 30 18 -10
cold+wet 7 -3 9 3
collapse+entrance 18 5
collapse+fall 1 2 4 3 6 2 9 -2 10 -2 14 20 15 -2 16 -2 18 -9
collapse+fitting 14 8
collapse+gas 13 4 18 -2
collapse+help 10 5 18 -2
collapse+key 15 8 18 -5
collapse+lamp 10 5 18 -2
collapse+lying 4 2
collapse+meter 13 4 18 -2
collapse+nobody 13 4 18 -2
collapse+not-work 4 3
collapse+person 4 15 18 -3
collapse+room 13 5 18 -4
collapse+routine 13 3 18 2
collapse+safety 18 3
collapse+street 14 12 18 -5
collapse+tobacco 1 6 14 -2
collapse+vehicle 14 19 15 -2 18 -7
collapse+way 4 5
collapse+we 13 3 14 9 18 -7
crack+fall 6 -7 14 8
crack+floor 14 7
crack+little 14 11 18 -2
crack+loose 6 13 14 -11
crack+masonry 6 -8 14 26 16 -2 18 -7
crack+much 6 -4 14 10 16 -2
crack+open 6 6 14 -6
crack+wall 6 -2 9 -2 10 -2 14 27 15 -2 16 -2 17 -2 18 -6
denied+dirt 13 8 14 -2 16 3 18 -3
denied+drip 9 5
denied+fall 16 7 17 5 18 -8
denied+fire 1 -3 13 6
denied+fitting 14 6 18 -3
denied+flood 14 6 18 -3
denied+gas 1 -3 13 8 18 -2
denied+heater 11 26 18 -12
denied+inside 5 -3 12 3
denied+intruder 9 4
denied+lamp 5 -2 9 -2 10 25 11 -2 12 4 13 2 14 -2 15 -2 16 -2 17 -2 18 -12
denied+leak 9 2
denied+leave 11 6 18 -3
denied+lift 5 -2 10 -6 12 9
denied+little 15 10 18 -4
denied+lock 9 3 15 5 18 -3
denied+lying 15 6 18 2
denied+much 9 3 10 8 14 2 18 -5
denied+nobody 5 -3 12 3
denied+noise 17 19 18 -9
denied+not-work 9 7 18 -3
denied+paper 18 4
denied+past 14 6 18 -3
denied+person 5 -2 10 5 12 5 14 -2
denied+power 10 -12 18 19
denied+room 10 9 14 -2 18 -4
denied+routine 5 -3 9 2 10 -2 13 3 14 2 16 4 17 2
denied+safety 13 5 18 -2
denied+socket 10 4 18 -2
denied+street 10 6 14 2 18 -4
denied+stuck 5 -3 12 3
denied+sulphur 16 3
denied+vehicle 5 -2 9 4 16 4
denied+wall 16 3
denied+way 9 4 18 -2
denied+we 1 -2 5 -2 10 -7 11 3 12 7 13 4 16 -2
denied+wet 9 4 18 -2
dirt+door 8 -4 16 6
dirt+entrance 5 -2 8 -4 9 -2 12 -2 15 -2 16 29 18 -8
dirt+fall 6 2 9 -2 14 -5 16 24 18 -8
dirt+fire 1 15 14 -2 16 6 18 -11
dirt+fitting 12 -4 14 -6 16 19 18 -2
dirt+flood 7 -14 9 2 16 30 18 -6
dirt+floor 7 -3 9 -4 14 -3 16 20 18 -3
dirt+flow 7 -2 9 4 18 -2
dirt+gas 0 2 14 4 16 8 18 -10
dirt+gush 0 -3 7 -4 9 4 16 5
dirt+heater 7 6 9 -3 11 10 16 -8
dirt+hedge 6 6 16 -4
dirt+help 5 2 12 -2 16 4
dirt+hot 1 2 9 11 16 -3 18 -2
dirt+ice 6 3 16 -2
dirt+ill 9 2
dirt+injured 4 -4 16 10 18 -2
dirt+inside 5 5 12 2 14 3 16 -3 18 -5
dirt+lamp 10 4 16 -2
dirt+leave 16 5 18 -2
dirt+lifeless 4 9 16 -7
dirt+lift 5 -3 9 3 12 3 16 4 18 -2
dirt+lit 10 14 16 -3 18 -6
dirt+loose 9 9 16 3
dirt+lying 4 7 7 -2 9 -3 16 4
dirt+masonry 1 -2 8 -4 12 5 14 -3 16 9 18 -2
dirt+meter 16 4 18 -2
dirt+move 1 8 7 -2 16 2 18 -5
dirt+much 0 -3 7 -2 9 -3 14 -2 16 21 18 -3
dirt+nobody 5 -2 6 -2 11 -3 16 23 18 -9
dirt+not-breathe 16 3
dirt+not-open 5 5 14 20 16 -5 18 -9
dirt+not-work 4 3 5 6 16 -4
dirt+open 6 8 14 3 16 -3 18 -6
dirt+paper 14 4 16 10 18 -10
dirt+past 1 -3 14 3 16 15 18 -12
dirt+person 1 3 4 -2 6 8 7 -2 10 -2 14 -3 15 -2 16 7 17 -2
dirt+pest 16 18 18 -7
dirt+piece 6 -9 14 -2 16 16 18 -2
dirt+pipe 7 -2 9 2
dirt+room 5 2 16 3 18 5
dirt+routine 1 -2 7 -4 11 2 12 5 13 4 16 8 18 -7
dirt+safety 13 4 16 4 18 -4
dirt+sewage 7 -2 9 9 16 -3
dirt+smell 0 3 1 -2 9 -2 11 10 16 10 18 -7
dirt+smoke 1 13 16 -10
dirt+socket 2 4 16 -3
dirt+spark 2 4 16 -3
dirt+stop 16 14 18 -8
dirt+street 4 -4 6 4 9 6 14 -4 16 -6 18 8
dirt+stuck 5 -3 12 3
dirt+sulphur 16 3
dirt+supposed 1 -9 9 5 14 -2 16 15 18 -7
dirt+surface 14 7 18 -2
dirt+tobacco 16 5
dirt+trapped 5 13 16 -3 18 -5
dirt+tree 6 3 11 -3 14 -3 16 11 18 -4
dirt+vehicle 4 -5 5 -2 12 2 14 -2 16 3 18 6
dirt+wall 0 -2 1 6 12 8 14 -3 16 -2
dirt+water 7 2 9 3 11 -2 16 2
dirt+way 1 -2 7 -3 9 5 14 -5 16 22 18 -8
dirt+we 1 5 2 -2 5 3 7 -5 8 2 9 -2 11 -3 13 -2 15 -2 17 -2 18 10
dirt+wet 7 7 9 -4 11 -3 14 -3 16 10 18 -2
dirt+work 9 11 18 -4
door+entrance 5 -2 6 -2 8 21 10 -2 12 -2 18 -4
door+fall 5 9 6 -2 7 -2 8 -2 9 -2 13 -2 14 22 15 -3 16 -2 18 -9
door+fire 1 5 14 9 18 -4
door+fitting 1 7 2 -2 8 13 9 -2 10 -2 14 6 15 -2 16 -2 17 -2 18 -4
door+floor 5 -2 12 5 14 4
door+flow 7 7 9 -5
door+gas 15 5 18 -4
door+hedge 16 6
door+help 5 8 14 -2 18 -2
door+hold 6 22 14 -7 18 -3
door+hot 1 7 2 -4 8 6 10 3 14 -3 18 -3
door+ice 6 9
door+injured 10 2
door+inside 5 20 12 -2 13 2 14 -4 18 -6
door+intruder 8 22 14 -7 15 -2 17 -2
door+key 5 -3 8 -10 13 2 14 -4 15 3 16 -2 17 2 18 20
door+lamp 10 14 14 -2 18 -4
door+leak 13 5
door+leave 5 12 14 6 16 -2 18 -7
door+lift 5 5 8 -3 12 18 14 -8 18 -2
door+little 9 -2 12 2 13 8 14 -3
door+lock 5 -2 8 5 10 -2 14 -3 15 -5 18 17
door+loose 1 -3 5 -2 9 -2 14 27 16 -2 18 -6
door+lying 14 -7 16 21 18 -3
door+masonry 8 -4 14 -2 16 6 17 3
door+meter 15 5 18 -4
door+much 6 7 7 3 9 -3 14 -9 17 12
door+nobody 5 -8 12 10
door+noise 14 -5 17 22 18 -6
door+not-close 8 -4 12 7 14 17 16 -2 17 -2 18 -2
door+not-hold 8 9
door+not-leave 5 9 8 -2 14 -2 18 -2
door+not-open 5 16 9 -3 10 -2 12 -7 13 6 14 -6 15 4 16 -2 17 -2 18 2
door+not-rise 4 4
door+not-work 5 13 8 -3 10 -2 12 -2 14 10 15 -3 16 -2 18 -5
door+open 5 6 8 -6 12 4 14 10 16 2 18 -6
door+paper 18 4
door+past 1 -2 4 2 16 19 18 -8
door+person 1 -2 3 -4 4 2 7 11 8 3 9 -2 10 -2 14 -7 15 -2 17 2 18 8
door+power 9 -2 10 13 14 -2 18 -3
door+railing 14 -2 17 4
door+ringing 1 15 15 -6
door+room 5 9 8 9 9 -2 10 -3 12 -2 14 7 15 3 17 -2 18 -10
door+routine 8 -2 17 5 18 2
door+safety 14 8
door+shock 2 6 14 -2
door+smoke 1 5 14 -3 16 6 18 -2
door+spark 1 13 2 -6 14 -2
door+squeak 5 4 6 -2 8 -2 9 -2 10 -3 12 -2 13 -2 14 -7 15 -2 16 -3 17 35 18 -6
door+street 6 18 9 -2 14 -7 16 7 18 -5
door+stuck 5 -3 12 2 13 4 14 14 18 -7
door+supposed 8 2 10 2 14 -2
door+surface 1 9 14 -3 16 -3
door+threat 3 29 5 -2 14 -4 15 -2 16 -2 17 -2 18 -8
door+vehicle 15 24 18 -12
door+water 7 2 9 9 18 -5
door+way 8 6 14 -2 16 15 17 -2 18 -7
door+we 3 3 5 21 8 -2 9 -3 10 -2 14 -2 15 6 16 -2 18 -11
door+work 5 -3 12 6 14 11 18 -5
drip+fitting 9 2
drip+floor 7 -4 9 5
drip+flow 7 4 9 -4
drip+gush 7 4 9 -4
drip+heater 9 -4 11 20 14 -2 18 -5
drip+intruder 9 4
drip+leak 7 -4 9 19 14 -2 18 -4
drip+little 7 -4 9 2 11 6
drip+lock 9 4
drip+loose 6 -3 7 10 9 -4 11 3 14 -3
drip+much 2 5 3 -3 7 2
drip+not-stop 7 -2 9 10 18 -2
drip+open 9 2
drip+past 9 -2 11 6 18 -2
drip+person 3 -3 9 10 18 -4
drip+pipe 7 -2 9 12 11 4 18 -5
drip+room 9 8 18 -4
drip+socket 2 14 9 -4 10 -3
drip+soon 9 4 18 -2
drip+stuck 6 -2 7 5 14 -2
drip+supposed 9 6 18 -3
drip+tree 3 -3 9 5
drip+vehicle 9 6
drip+water 2 6 6 -2 7 4 14 -2
drip+we 2 3 9 3 18 -2
drip+wet 7 -2 9 7
drip+work 7 -4 9 4
entrance+fall 8 9 16 -3 17 4 18 -3
entrance+fire 1 8 15 3 18 -7
entrance+fitting 8 34 14 -17 15 -2 18 -4
entrance+flood 15 4
entrance+floor 14 5
entrance+flow 9 6 18 -3
entrance+gas 18 7
entrance+hedge 16 7 18 -2
entrance+help 6 8 8 9 14 -9 16 2 18 -6
entrance+ice 6 15 16 -2 18 -2
entrance+intruder 3 22 8 3 9 -2 10 -2 14 -4 16 -5 17 -2 18 -2
entrance+key 1 -2 8 3 9 -2 10 -2 14 -4 15 28 16 -2 18 -9
entrance+lamp 2 -2 8 -4 10 23 14 -5 16 -3 18 -2
entrance+lift 16 6 18 -3
entrance+lock 8 10 14 -2
entrance+loose 6 14 14 2 16 -4 18 -5
entrance+lying 8 -2 14 -6 16 17
entrance+masonry 3 -2 6 17 8 13 14 -13 16 -2 18 -6
entrance+meter 18 7
entrance+much 6 7 8 3 9 -2 14 6 15 -2 16 -3 17 6 18 -7
entrance+noise 8 -10 14 -2 16 6 17 10
entrance+not-close 8 19 14 -9 15 -2 17 5
entrance+not-open 1 -2 8 4 15 7 18 -2
entrance+not-work 8 4 14 -2 15 6
entrance+open 6 -3 8 15 9 -2 10 -2 14 25 15 -9 16 -5 17 -2 18 -9
entrance+paper 14 -3 18 6
entrance+past 14 12 18 -8
entrance+person 1 2 3 9 8 5 9 -2 14 -5 15 2 16 -5 17 -3 18 5
entrance+power 2 -2 10 2
entrance+room 10 3
entrance+routine 8 -2 14 8
entrance+squeak 6 -2 8 -3 9 -2 10 -3 14 28 15 -2 16 -2 17 3 18 -6
entrance+stuck 8 9 14 -5 18 -2
entrance+supposed 8 2 14 -2
entrance+surface 14 14 16 -5 18 -2
entrance+threat 3 4
entrance+tree 6 4 14 -3 16 -2 18 4
entrance+vehicle 8 -4 10 -2 14 -4 16 14
entrance+water 3 7
entrance+way 8 7 14 -5 16 5 18 -2
entrance+we 3 3 5 -2 8 2 9 -2 12 -2 14 -2 15 -2 16 4 17 16 18 -9
entrance+weapon 3 11 18 -6
entrance+work 8 15 14 6 16 -2 18 -9
fall+fire 1 4 11 5 13 -3 18 -4
fall+fitting 4 16 5 4 6 -3 14 8 15 -2 16 -2 17 -2 18 -7
fall+flood 16 2
fall+flow 4 2 7 -4 9 3
fall+gas 0 12 6 -2 13 4 14 -4 18 -2
fall+gush 7 4
fall+heater 0 -2 1 -2 11 17 14 -2 18 -6
fall+hedge 6 6 14 -3 16 -3
fall+help 0 -2 11 3
fall+hot 7 -3 9 3
fall+ice 6 5
fall+ill 11 3
fall+injured 0 -2 4 8 6 -2 14 -3 15 4 16 -2 18 3
fall+intruder 6 -3 15 15 18 -6
fall+key 15 -2 18 9
fall+lamp 4 -2 6 -3 10 27 14 -4 16 -3 18 -7
fall+leave 5 14 14 -7 18 -2
fall+lift 12 2
fall+lit 10 3
fall+little 4 -2 6 -13 14 24 18 -3
fall+loose 6 11 14 -7 16 -2
fall+lying 2 3
fall+masonry 4 -2 6 17 8 2 14 5 16 -6 18 -3
fall+meter 6 -2 13 3 18 2
fall+much 0 3 13 2 14 6 16 3 18 -6
fall+noWater 13 3
fall+nobody 16 3
fall+noise 7 -4 9 2 14 -3 15 3 18 8
fall+not-close 8 4
fall+not-leave 5 8 14 -2
fall+not-rise 4 6
fall+not-stop 6 -2 7 5
fall+not-work 4 3
fall+open 6 3 7 -3 9 2 14 3 15 2 16 -6 17 -6 18 10
fall+past 4 4 6 2
fall+person 0 -2 4 17 6 -3 7 -2 9 -2 10 3 16 -7
fall+piece 6 12 14 -2 18 -2
fall+pipe 0 29 6 -4 7 17 9 -5 10 -2 11 -2 14 -8 15 -2 16 -2 17 -2 18 -10
fall+railing 4 -2 6 24 14 -8 18 -2
fall+room 0 -2 1 3 6 -7 7 -2 11 3 14 15 16 -2 18 -2
fall+routine 6 -3 8 -3 14 2 15 -3 17 3 18 8
fall+safety 18 4
fall+smoke 1 12 16 -6 18 -2
fall+socket 2 3 10 -2
fall+soon 6 8 10 3 14 -3
fall+spark 13 3
fall+squeak 12 2
fall+street 0 4 6 6 9 -3 10 -3 11 -2 14 28 15 -2 16 -6 17 -2 18 -10
fall+stuck 10 8
fall+supposed 0 -2 4 -10 6 -2 9 2 13 2 14 -2 15 5 18 12
fall+surface 6 -2 13 2 14 18 16 -2 18 -7
fall+tobacco 1 6 14 -2
fall+tree 4 -2 6 15 13 3 16 -3 18 -3
fall+vehicle 6 4 9 -2 14 9 15 6 16 5 18 -15
fall+wall 4 3 6 22 7 3 10 -2 14 -9 16 -2 18 -6
fall+water 6 -3 7 -4 9 11
fall+way 0 -2 6 13 14 -3 15 2 16 -7 18 2
fall+we 0 -3 5 -2 6 -4 7 12 10 4 14 6 15 -2 16 -3
fall+wire 2 7 10 -3
fall+work 6 4 9 4 14 -2
fire+fitting 1 5
fire+flood 1 -9 2 -4 7 -6 10 6 13 4 15 2 17 2 18 13
fire+floor 12 6 18 -2
fire+flow 1 9 13 -3 18 -2
fire+gas 1 -13 13 17 18 -2
fire+heater 0 2 1 -3 11 5 18 -3
fire+hedge 1 7 18 -2
fire+help 1 -11 9 2 11 7 14 3 16 6
fire+ill 0 3 1 -3 17 4 18 -2
fire+inside 1 2
fire+key 15 4
fire+lamp 1 -6 10 -6 11 11 18 5
fire+lift 1 9 5 -2
fire+little 17 -6 18 13
fire+loose 1 -3 14 10 18 -2
fire+masonry 1 -2 16 4 18 -2
fire+much 1 7 18 -2
fire+nobody 18 7
fire+noise 1 -7 17 -6 18 16
fire+not-open 15 4
fire+not-work 7 -2 13 5 18 -2
fire+open 1 7 18 -2
fire+paper 1 -10 7 -2 18 17
fire+past 1 -11 11 3 14 14 18 4
fire+person 1 13 14 -2 16 -5 17 -4 18 2
fire+piece 16 3 18 -2
fire+pipe 1 -2 9 8 18 -3
fire+room 1 6 18 -2
fire+routine 1 -13 10 -3 11 3 16 7 18 12
fire+safety 18 2
fire+sewage 9 9 18 -5
fire+street 1 15 14 -3 18 -5
fire+stuck 1 -2 14 6
fire+supposed 1 -13 9 2 12 3 14 4 15 -2 16 10 18 4
fire+tree 1 3 18 -2
fire+vehicle 1 3 9 3 12 3 14 5 15 -2 18 -3
fire+wall 14 15 16 -5 18 -5
fire+water 1 3 18 -2
fire+way 1 2 2 -3 10 4 14 6 16 -2
fire+we 1 -2 10 -2 13 -2 16 6 17 -2 18 8
fire+wire 1 -2 2 -4 10 8
fitting+flood 7 -2 9 -2 14 14 18 -6
fitting+floor 4 -2 6 16 7 -2 9 5 14 -10 16 -3
fitting+flow 7 4 9 -3 14 4
fitting+gas 0 3
fitting+gush 7 -7 9 7
fitting+heater 11 6 14 -2
fitting+hedge 14 3 16 13 18 -5
fitting+help 14 7 18 -3
fitting+hot 1 13 2 -6 14 -2
fitting+ill 1 3
fitting+key 14 -2 15 9 18 -2
fitting+leak 7 -2 9 5 14 4
fitting+lift 12 -4 16 9
fitting+little 6 -5 9 3 14 10
fitting+lock 8 -6 10 -2 14 -14 15 33 18 -2
fitting+loose 2 2 6 -8 14 17 18 -2
fitting+masonry 6 5 14 4 16 -2
fitting+meter 0 4 2 2
fitting+much 1 3 6 3 16 -2
fitting+noise 14 -3 17 17 18 -4
fitting+not-close 8 -3 14 24 16 -2 18 -6
fitting+not-leave 5 11 14 -2
fitting+open 0 3 6 -2 11 8 14 4 16 -2 18 -3
fitting+paper 17 2
fitting+past 7 -2 9 -2 14 14 18 -5
fitting+person 1 5 3 -2 4 15 5 10 8 -3 10 -2 11 -2 12 -2 14 -2 18 -10
fitting+pipe 7 3 9 -2
fitting+room 5 24 7 -2 8 -4 10 -2 11 -2 14 4 15 3 16 -3 17 -2 18 -9
fitting+routine 7 -2 9 -2 14 19 18 -9
fitting+safety 14 4 18 -2
fitting+shock 2 6 14 -2
fitting+smell 0 3
fitting+smoke 1 17 14 -2 16 -6
fitting+soon 6 12 14 -5
fitting+spark 1 8 2 -2 14 -2
fitting+squeak 5 9 14 -5
fitting+street 7 -8 9 9 16 3 18 -2
fitting+stuck 5 -2 6 -2 9 -2 10 -2 14 35 15 -2 16 -2 18 -10
fitting+supposed 4 -2 9 3 16 4
fitting+surface 14 15 18 -3
fitting+tree 6 -2 12 -2 16 20 18 -6
fitting+vehicle 0 2 7 -6 9 7
fitting+wall 2 7 14 -2
fitting+water 9 2
fitting+way 0 2 4 -2 6 3 7 2 14 5 16 2 18 -3
fitting+we 0 2 4 -2 5 3 10 -2 11 5 14 2 18 -5
fitting+wet 7 -2 9 8 14 -3
fitting+wire 2 4
flood+flow 7 3
flood+help 16 5 18 -2
flood+ill 17 4 18 -2
flood+inside 18 5
flood+key 15 4
flood+lift 9 5 12 -2 16 -5 18 8
flood+little 7 5 18 -2
flood+lying 7 5 16 -3
flood+move 7 -2 16 5 18 -2
flood+much 7 19 9 -2 13 -2 18 -7
flood+noise 17 4
flood+not-open 7 4 9 -4 15 3 16 5 18 -3
flood+not-stop 7 8 9 -5
flood+not-work 7 -2 13 5
flood+paper 1 -2 7 7 9 3 18 -3
flood+past 7 -12 9 -5 10 2 12 -2 13 2 14 5 15 4 16 -2 17 2 18 13
flood+person 7 14 12 -2 16 -3 18 -4
flood+piece 7 5 18 -3
flood+pipe 7 2
flood+power 10 5 18 -2
flood+ringing 7 -2 13 6
flood+room 7 19 9 -3 13 -6 14 -2 16 -2 18 6
flood+routine 7 -4 10 2 14 6 16 6 18 -5
flood+safety 9 -3 15 8 18 -4
flood+socket 2 16 7 -4 10 -8
flood+street 7 -11 9 30 14 -5 16 -5
flood+stuck 18 6
flood+supposed 7 -3 9 20 14 -3 16 -9
flood+surface 7 -4 14 9
flood+water 7 5
flood+way 1 -2 2 -4 7 22 9 -3 10 5 16 -4 18 -5
flood+we 7 19 16 6 17 -2 18 -9
flood+wire 1 -2 2 -4 10 8
floor+flow 7 10 9 -3 16 -2
floor+gush 7 8 9 -6
floor+ill 12 5 18 -3
floor+injured 14 -5 16 8
floor+lamp 10 2 12 2
floor+leak 7 -6 9 12 13 -2 14 -2
floor+lift 5 7 9 -2 10 -3 12 18 14 -3 16 -2 18 -7
floor+little 4 -2 7 -7 9 11 12 6 14 2 18 -2
floor+loose 1 3 6 -10 14 9 16 -2
floor+masonry 14 7 16 -3
floor+much 7 20 9 -11 14 -2 16 -2
floor+not-close 7 2 9 -2 14 -2 16 -2 18 12
floor+not-move 5 18 12 -11 18 -2
floor+not-open 7 3
floor+not-stop 6 -2 7 5
floor+not-work 4 20 17 -3 18 -6
floor+open 7 -2 9 -3 14 -2 16 11
floor+paper 10 2
floor+past 12 2 14 -5 16 7
floor+person 3 -4 4 12 7 -2 9 -2 10 -2 14 -4 15 -2 17 20 18 -8
floor+room 7 7 9 -2 14 -2 17 9 18 -6
floor+routine 5 -2 12 10 14 7 18 -7
floor+sewage 7 2 9 -7 16 12
floor+smell 14 -3 16 -4 17 -2 18 18
floor+smoke 1 4 6 -3
floor+soon 6 8 10 4 14 -4 18 -2
floor+squeak 7 -2 9 -2 10 -3 11 -2 12 -2 14 39 15 -2 16 -3 17 -3 18 -11
floor+street 7 6 9 -4
floor+stuck 5 2 12 -2
floor+supposed 1 -2 12 8 18 -4
floor+surface 14 -7 16 10
floor+vehicle 12 5 18 -2
floor+wall 6 -2 7 5
floor+water 7 3 16 3
floor+way 6 -5 7 -2 9 -3 10 3 14 3 16 11 18 -2
floor+we 5 7 7 2 12 2 18 -5
floor+wet 4 -2 7 8 9 2 14 -4 16 5 18 -2
floor+work 7 -3 9 3
flow+gas 17 3
flow+gush 7 4
flow+heater 0 3 7 2 9 -3 11 10 18 -4
flow+hot 7 -5 9 5
flow+ill 0 5 11 -2
flow+injured 4 12 7 -3 18 -5
flow+intruder 8 3
flow+key 2 10 15 -6
flow+lamp 1 3 2 11 7 -3 9 -3 10 -4
flow+leak 7 6 9 -3 11 -2
flow+leave 7 6 9 -4
flow+lift 4 -2 5 4 9 4 12 7 18 -6
flow+little 7 -2 12 3 18 9
flow+loose 2 2
flow+meter 17 3
flow+much 7 10 9 -9 17 4
flow+nobody 7 3 17 2
flow+noise 0 2 7 -5 17 6
flow+not-close 7 5 8 2 9 -3
flow+not-move 4 -2 12 4
flow+not-open 7 6 9 -3
flow+not-work 2 -3 5 -2 10 3 12 9 18 -4
flow+open 17 3
flow+paper 2 -2 4 -2 10 3 12 4 18 3
flow+person 3 4 4 7 7 -11 12 -2 17 17 18 -8
flow+pipe 7 2
flow+room 7 10 18 -3
flow+routine 16 3 18 2
flow+sewage 7 8 9 -2
flow+smoke 1 14 2 -7 13 -4
flow+socket 2 5 9 -2
flow+spark 2 10 15 -6
flow+squeak 4 -2 13 5
flow+stuck 5 7 12 -3
flow+supposed 0 4 7 3 9 -2 11 -2
flow+surface 14 8
flow+tobacco 16 4
flow+vehicle 13 3
flow+wall 7 8 9 -5 14 -2
flow+water 2 6 7 19 10 -3 11 -3 14 -3 16 -2 17 -2 18 -5
flow+way 7 9 9 -14 14 -2 17 16
flow+we 5 -2 7 3 11 -2 12 8 13 -2 14 -2 18 3
flow+weapon 3 11 18 -6
flow+wet 7 6 9 -5
flow+wire 2 2
gas+gush 0 14 7 -7 16 3 18 -4
gas+heater 0 -10 11 12 15 -4 18 9
gas+help 0 -2 11 6
gas+hiss 0 4 18 -2
gas+hot 11 3
gas+ill 0 -2 11 3
gas+injured 0 -3 13 2 18 4
gas+inside 0 4 13 4 18 -2
gas+key 11 10 15 -4 18 -3
gas+lamp 13 11 18 -5
gas+leak 0 18 9 -2 13 -9 18 -2
gas+little 0 2
gas+masonry 0 -2 18 4
gas+meter 0 -5 6 -3 9 -2 10 2 13 4 14 -3 15 8 16 -2 18 7
gas+much 0 4 11 2 17 2 18 -2
gas+nobody 10 6 18 -5
gas+noise 0 5 17 5
gas+not-open 14 6 18 -4
gas+not-stop 0 14 13 -3 18 -4
gas+not-work 10 5 18 -2
gas+open 0 6 17 3 18 -2
gas+paper 0 -4 9 2 11 6 14 2 16 -2 18 6
gas+past 0 -3 9 3 11 5 14 4 18 -7
gas+person 0 16 9 -2 11 3 18 -8
gas+pipe 0 20 7 -2 9 -2 13 -2 14 -4 18 -3
gas+power 0 -3 9 -2 11 8 13 -3
gas+railing 0 -2 18 4
gas+room 0 -16 11 -5 15 2 18 24
gas+routine 0 -4 9 2 11 3 13 2 14 2 15 2
gas+safety 15 13 18 -9
gas+smell 0 18 11 -2 16 -5 18 -3
gas+socket 10 4
gas+spark 2 -5 13 9 18 -2
gas+stop 16 8
gas+street 0 6 4 -2 9 -2 13 2 14 -5 15 7 17 2
gas+stuck 0 5
gas+supposed 13 2
gas+surface 14 4 18 -2
gas+tree 6 -2 13 3
gas+vehicle 0 3 15 4 18 -4
gas+wall 0 -4 16 5
gas+water 9 2 11 6 18 -5
gas+way 0 4 16 -5 18 3
gas+we 0 6 11 2 16 -2
gas+work 0 -3 4 -2 9 -2 10 2 14 -3 15 8 17 3 18 3
gush+heater 7 2
gush+hot 7 -3 9 3
gush+inside 7 2 9 -2
gush+leak 7 6 9 -6
gush+move 7 5
gush+much 0 -3 7 2 16 4
gush+nobody 7 2
gush+not-close 7 14 9 -11
gush+not-open 7 -3 9 5
gush+open 7 7 9 -7
gush+paper 7 8 9 -2 18 -2
gush+person 7 7 9 -6
gush+pipe 7 14 9 -6
gush+room 7 17 9 -2 18 -2
gush+street 9 3
gush+tree 7 4 9 -4
gush+vehicle 7 -9 9 10
gush+wall 0 -4 7 3 16 5
gush+water 7 8 9 -4
gush+way 7 21 9 -8 16 -2
gush+we 7 2 9 6
gush+wet 7 7 9 -4
heater+help 11 4
heater+hiss 0 -2 11 15 18 -4
heater+hot 0 -2 9 -2 11 21 13 -2 18 -5
heater+ill 0 16 1 -2 11 -6
heater+injured 11 14 18 -5
heater+key 11 16 15 -7 18 -4
heater+lamp 0 2
heater+leak 7 9 9 -8 11 12 14 -2 18 -2
heater+leave 11 6 18 -3
heater+lifeless 0 18 4 -10 11 -3
heater+little 9 -4 11 16 18 -3
heater+loose 3 -3 11 18 14 -3 18 -4
heater+masonry 11 4 16 -3
heater+much 7 2 9 2 11 4 18 -2
heater+nobody 11 -5 16 7
heater+noise 0 3 9 -2 11 18 17 -9 18 -2
heater+not-stop 11 11 18 -3
heater+not-work 7 -3 9 5 10 -3 11 20 14 -2 18 -5
heater+open 11 9 14 -2
heater+paper 9 -5 11 11 18 -2
heater+past 0 2 11 3 18 -2
heater+person 0 14 1 -2 4 -8 11 16 16 -2 18 -8
heater+pipe 2 -5 9 -4 11 20 17 -2 18 -2
heater+power 0 -3 11 5 13 -2
heater+rise 0 2
heater+room 0 14 11 -8 18 7
heater+routine 9 -2 11 31 14 -3 16 -3 18 -14
heater+shock 2 6 11 -3
heater+smell 0 6 11 11 16 -10
heater+spark 2 -6 11 8
heater+street 11 8 14 -3 18 -3
heater+stuck 11 4 14 -3
heater+sulphur 0 5 11 -2
heater+supposed 0 8 1 -3 16 -2
heater+tree 11 -4 16 7
heater+water 0 3 7 5 9 4 11 -4 16 -2 18 -3
heater+way 7 5 9 -3
heater+we 0 14 4 -7 11 10 16 -2 18 -5
heater+wet 7 11 9 -4 11 -4
heater+work 0 7 11 -3
hedge+lamp 10 -7 14 23 16 -5 18 -5
hedge+lift 16 4
hedge+loose 6 3 14 -5 16 20 18 -6
hedge+much 1 2
hedge+open 9 -2 14 -4 16 20 18 -6
hedge+person 1 2 16 3
hedge+room 16 5 18 -2
hedge+routine 6 -2 16 9 18 -4
hedge+street 6 14 9 -2 14 -8 16 13 18 -7
hedge+tree 6 5 9 -2 10 -6 11 -2 12 -2 14 6 15 -2 16 11 17 -2 18 3
hedge+way 6 -6 9 -2 10 -2 14 -7 15 -2 16 21 18 11
hedge+we 6 4 14 -2 18 -2
help+hotWater 9 7 11 -3 18 -2
help+ill 0 -2 11 4
help+inside 4 -2 5 4
help+key 15 4 18 -2
help+lamp 1 6 9 -2 10 15 14 -3 18 -6
help+lift 4 -6 5 15 14 -2 18 -2
help+little 9 6 18 -2
help+loose 6 12 16 -3 18 -2
help+lying 14 16 16 -7 18 -2
help+masonry 6 9 18 -5
help+much 4 3 5 2 6 6 7 -2 8 4 9 2 10 -2 12 -3 14 -3 16 -2 17 -2
help+noWater 9 9 18 -2
help+nobody 9 5 10 8 18 -8
help+not-move 5 6 12 -3
help+not-open 5 8 12 -5
help+not-work 11 3
help+open 8 5 9 -2 14 18 16 -7 18 -6
help+paper 11 2 18 4
help+past 1 -12 9 4 10 -2 11 7 12 3 14 2 16 6
help+person 0 -2 3 12 4 10 9 6 14 -2 16 -2 17 -4 18 -11
help+piece 6 -3 16 3
help+pipe 7 -2 9 10 11 -3
help+power 11 3
help+ringing 3 4 4 19 5 -2 9 -2 16 -2 18 -6
help+room 0 -2 4 6 5 -3 9 -2 10 -2 11 29 14 -3 18 -15
help+routine 14 4 18 -2
help+safety 14 8 18 -6
help+sewage 7 -3 9 7
help+smell 9 3
help+socket 10 13 18 -8
help+soon 18 3
help+squeak 7 -2 9 3 14 8 18 -6
help+street 10 -2 11 -2 14 29 16 -2 18 -12
help+stuck 5 -5 12 6
help+supposed 9 5 18 -2
help+surface 14 5 18 -3
help+tree 6 18 14 -10 16 -4
help+wall 3 8 4 5 17 -5 18 -2
help+water 7 -2 9 5 11 2
help+way 5 -8 10 3 12 8 14 5 16 -2 18 -2
help+we 3 6 7 -2 9 8 14 3 18 -4
help+work 5 -2 8 10 12 7 14 -7 18 -3
hiss+ill 0 10 18 -2
hiss+little 11 5
hiss+meter 0 15 16 -2 18 -5
hiss+much 0 4 18 -2
hiss+paper 0 7 18 -3
hiss+pipe 0 23 9 -3 14 -3 18 -5
hiss+smell 0 18 13 -3 16 -2 18 -4
hiss+water 0 12 13 -4
hold+hot 2 5 10 -3
hold+key 18 2
hold+lift 12 5 18 -3
hold+noise 17 7 18 -4
hold+person 6 6 12 3 14 -2 16 -4 17 -2 18 10
hold+power 10 4 18 -2
hold+railing 14 11 18 -7
hold+routine 6 -2 9 -2 10 2 11 -2 12 3 14 5 15 -2 16 -2 17 4 18 3
hold+safety 14 -2 18 10
hold+socket 2 2
hold+street 6 17 14 -5 18 -3
hold+way 6 -4 16 -3 18 19
hold+we 6 9 18 -7
hot+inside 5 3 12 -3
hot+key 10 5 18 -2
hot+lamp 8 -2 10 19 15 -2 18 -7
hot+lift 5 3 12 -3
hot+loose 9 8 16 -2
hot+masonry 2 3
hot+much 7 -4 18 5
hot+nobody 5 2 9 -4 12 -3 18 6
hot+noise 1 3 2 -2 7 -3 9 3 13 3 17 -2 18 -2
hot+not-close 14 9 18 -5
hot+not-work 5 3 12 -3
hot+open 7 -3 9 3
hot+paper 9 -4 13 4 17 -2 18 4
hot+past 14 9 18 -5
hot+person 9 -2 11 5 18 -2
hot+pipe 0 -3 11 8 13 -3
hot+power 0 -2 11 5 13 -2
hot+room 2 2 8 8 11 2 14 -2
hot+smell 1 2 2 3 10 -3
hot+socket 2 15 10 -8
hot+soon 13 7 17 -3 18 -4
hot+spark 1 15 2 -8 14 -2
hot+squeak 2 4
hot+stuck 5 3 12 -3
hot+water 7 -5 9 3 18 4
hot+we 5 2 7 -3 9 7 12 -2
hot+wet 7 -3 9 3
hot+work 9 7 13 4 16 -2 17 -2 18 -3
hotWater+injured 11 3
hotWater+little 9 -2 11 10 18 -2
hotWater+much 9 6 11 -4
hotWater+paper 18 2
hotWater+past 9 4 11 -2
hotWater+person 9 4 18 -2
hotWater+pipe 7 5 9 2 11 -2 14 -3
hotWater+street 7 3 14 -2
hotWater+we 9 10 11 -3 18 -4
ice+loose 6 4
ice+much 6 12 14 -2 16 -2
ice+way 6 12 16 -2
ill+lamp 0 2
ill+lift 12 -4 18 5
ill+move 14 3 16 -2 17 8
ill+noise 0 4 11 -2 17 5 18 -2
ill+person 11 3 12 -2 18 2
ill+pipe 0 10 18 -2
ill+rise 0 3
ill+room 0 -2 11 3
ill+routine 17 6
ill+smell 0 -2 16 2
ill+street 14 3 17 11 18 -11
ill+supposed 0 8 1 -3 11 -2
ill+water 0 3
ill+we 0 4 11 -2 17 9 18 -3
ill+work 0 6 11 -2
injured+intruder 15 8 18 -4
injured+leak 9 3 18 -2
injured+little 11 3
injured+lying 4 23 14 -6 16 -2 18 -6
injured+masonry 4 10
injured+much 4 13 14 7 16 -2 18 -6
injured+paper 4 -8 9 2 11 2 16 6 18 5
injured+past 14 -7 16 11
injured+person 4 -4 14 9 16 2 18 3
injured+room 4 2 7 -2
injured+street 4 15 9 -2 14 3 16 -3 18 -2
injured+supposed 4 -11 14 12 15 3
injured+surface 14 -7 16 11
injured+vehicle 4 2 15 5 16 -2
injured+wall 4 7 6 -2
injured+way 14 -7 15 3 16 7 18 2
injured+we 4 -6 18 15
injured+work 0 -2 18 6
inside+lift 5 6
inside+loose 5 26 6 -2 9 -2 14 -3 16 -2 18 -9
inside+much 5 3 12 -3
inside+noWater 9 11 18 -2
inside+nobody 5 -14 12 16
inside+not-leave 5 4
inside+not-open 5 7 13 2 14 3 16 -3 18 -5
inside+not-work 5 18 12 -9 16 -2
inside+open 8 7 16 -2
inside+paper 5 3 12 -3
inside+past 18 5
inside+person 0 2 5 12 12 -8 18 -2
inside+routine 5 -3 12 3
inside+shock 2 2
inside+smell 0 4
inside+street 8 10 18 -4
inside+stuck 5 4 12 8 13 2 14 -2 18 -7
inside+threat 3 2 18 -2
inside+vehicle 0 3 5 -4 12 4
inside+water 7 2
inside+we 5 25 6 -2 8 5 9 -2 12 -5 16 -3 18 -7
inside+weapon 3 2 18 -2
inside+work 13 5 18 -2
intruder+key 8 -2 15 2
intruder+lock 8 -4 9 2 10 5 15 -8 18 17
intruder+lying 18 2
intruder+much 6 -4 15 8 18 -2
intruder+nobody 15 6 18 -3
intruder+noise 8 7 14 -2 15 4 17 -4
intruder+not-close 3 -2 8 24 14 -9 17 -2
intruder+not-hold 8 9
intruder+not-work 8 9 15 -2
intruder+open 15 5
intruder+paper 15 -2 18 5
intruder+past 14 -2 15 -8 18 14
intruder+person 6 -3 8 2 15 4
intruder+routine 15 -2 18 4
intruder+street 14 -2 15 -8 18 14
intruder+supposed 15 8 18 -5
intruder+vehicle 4 -2 6 -4 8 -4 9 -2 14 -3 15 35 16 -3 18 -6
intruder+water 3 7
intruder+way 3 2 8 6 15 7 17 -3 18 -5
intruder+we 3 6 8 2 17 -2
intruder+weapon 3 4
key+lamp 10 5 18 -2
key+leave 5 -2 15 14 18 -4
key+move 2 4 10 9 15 -4 18 -3
key+much 2 2 11 3 13 3 18 -3
key+nobody 1 3 15 -2
key+not-open 1 -2 5 -2 14 -2 15 22 18 -7
key+not-work 9 -2 10 -3 11 -2 14 -2 15 26 18 -6
key+open 8 22 14 -3 15 -9 18 -2
key+paper 15 9 18 -7
key+person 14 -2 15 4 16 -2 17 -2 18 13
key+room 8 -4 15 21 18 -8
key+routine 14 -2 15 17 18 -5
key+safety 15 2
key+shock 2 4 15 -3
key+smoke 1 2
key+soon 15 12 18 -10
key+spark 2 9 15 4
key+squeak 10 33 14 -3 15 -12 17 -2 18 -6
key+street 10 -2 14 -3 15 18 18 -5
key+trapped 5 6 15 -4
key+vehicle 15 14 18 -5
key+we 2 4 5 2 8 -2 10 3 11 2 14 -2 15 15 17 2 18 -16
lamp+leak 2 10 7 -4 9 -3
lamp+lift 5 -5 10 10 12 12 15 -2 18 -4
lamp+lit 10 22 14 -2 16 -3 18 -5
lamp+loose 2 2 10 -2
lamp+masonry 10 10 14 -5
lamp+meter 10 6 18 -5
lamp+much 10 11 14 -2 18 -4
lamp+nobody 10 9 18 -7
lamp+not-move 5 13 12 -7
lamp+not-work 10 21 15 -2 18 -5
lamp+open 1 4 10 5 12 -5
lamp+paper 12 4 18 -3
lamp+person 5 -2 6 -2 10 8 12 10 18 -6
lamp+pipe 9 -3 10 21 14 -2 18 -4
lamp+power 2 -2 10 2
lamp+room 8 -2 10 12 14 -2 18 -2
lamp+routine 1 -4 11 -2 14 -2 18 10
lamp+safety 10 2
lamp+shock 2 3 10 -3
lamp+smell 0 3 2 3 10 -4
lamp+smoke 1 9 2 -4 10 -3
lamp+socket 2 5 10 2
lamp+soon 10 6 18 -2
lamp+spark 2 9 10 -5
lamp+squeak 10 3
lamp+street 2 4 9 -2 10 25 11 -2 14 -5 18 -8
lamp+stuck 5 -10 10 9 12 10 18 -3
lamp+supposed 2 23 10 -8 18 -5
lamp+touch 2 2 10 -2
lamp+tree 10 -7 14 23 16 -5 18 -5
lamp+vehicle 10 14 18 -6
lamp+water 2 21 7 -5 9 -4 10 -5 14 -2
lamp+way 1 -2 2 -2 4 -2 6 -2 9 -2 10 36 11 -2 14 -4 15 -2 16 -4 18 -8
lamp+we 10 7 11 -2 14 -2 18 3
lamp+wire 2 6 10 -5
leak+little 6 -2 7 -5 9 3 11 3 13 3 14 10 18 -3
leak+much 7 11 9 -2 11 -3
leak+paper 9 8 18 -5
leak+person 0 6 9 5 18 -6
leak+pipe 0 2 7 -2 9 28 10 -2 11 -2 14 -4 18 -9
leak+room 7 13 9 4 14 -3 18 -4
leak+routine 0 4 18 -2
leak+surface 14 8
leak+water 2 4 7 -3 9 -2 13 8
leak+way 7 5 9 -3
leak+we 0 2 2 2 13 -2
leak+wet 7 2 9 4 14 -4
leak+work 0 3 7 -3 9 3 13 -3
leave+lift 5 16 12 -3 18 -5
leave+move 5 3
leave+much 2 2 10 -2
leave+person 5 5 18 -2
leave+room 16 5 18 -2
leave+smell 16 5 18 -2
leave+socket 5 -2 10 17 16 -2 18 -5
leave+street 5 -2 14 -2 18 7
leave+wall 2 3 10 -2
leave+water 7 7 9 -7
leave+we 5 24 9 -2 10 -2 12 -3 14 -4 18 -4
leave+wet 7 6 9 -6
leave+wire 2 5 10 -4
lifeless+lift 4 10 12 -4
lifeless+lying 4 10 16 -7
lifeless+person 0 11 4 11 11 -3 12 -3 16 -2 18 -3
lifeless+room 4 2
lifeless+way 4 10 16 -4
lifeless+we 0 11 11 -2 16 -2 18 -2
lift+little 4 -3 5 -2 9 -2 12 16 14 -2 18 -2
lift+loose 5 4 6 -2 12 6 14 -2 18 -2
lift+lying 12 11 18 -6
lift+masonry 6 -2 12 9 14 -2 16 -4
lift+meter 12 5
lift+move 12 3
lift+much 5 7 12 8 18 -7
lift+nobody 5 -11 12 27 14 -2 16 -2 18 -4
lift+noise 12 20 17 -8 18 -3
lift+not-close 8 -4 12 21 14 -9
lift+not-hold 12 9
lift+not-leave 5 8 12 -3 18 -2
lift+not-move 4 -3 5 11 10 -2 12 16 14 -2 16 -2 18 -7
lift+not-open 5 6 12 -2 18 3
lift+not-work 5 6 9 -2 10 -4 11 -2 12 24 14 -2 15 -2 16 -2 18 -9
lift+open 3 3 5 -7 10 3 12 2
lift+paper 5 2 10 -2 12 2 18 -2
lift+past 5 8 12 5 14 -2 16 -2 18 -5
lift+person 0 -2 1 -2 2 -2 3 -2 4 -2 5 9 7 -2 11 -2 12 9 14 -2 16 5 17 -3
lift+power 12 -2 13 4
lift+railing 12 6 14 2 18 -3
lift+ringing 5 20 12 -8 16 -4 18 -3
lift+room 5 -2 11 5 12 3 14 3 18 -4
lift+routine 5 -3 12 34 14 -3 16 -4 18 -14
lift+safety 12 -3 15 17 18 -10
lift+smell 5 -3 12 -10 16 26 18 -4
lift+smoke 1 11 12 -4
lift+socket 10 7 12 -5
lift+spark 2 11 12 -6
lift+squeak 5 -3 9 -2 10 -3 12 34 14 -7 16 -2 17 -2 18 -7
lift+stuck 5 14 18 -2
lift+supposed 9 5 12 5 16 -5 18 -2
lift+surface 12 -3 14 9 18 -2
lift+tobacco 5 -2 12 -5 16 11 18 -2
lift+trapped 5 7 12 -4
lift+tree 5 8 12 -3 16 2 18 -5
lift+vehicle 5 -3 12 8 18 -2
lift+wall 12 7 16 -5
lift+water 12 4
lift+way 5 -7 12 14 16 -2 18 -2
lift+we 3 2 4 -2 5 26 7 -2 9 -2 10 -2 15 -2 16 -3 17 -2 18 -5
lift+work 5 -2 12 12 18 -3
lit+routine 10 3 18 -2
lit+safety 10 2
lit+way 10 5 16 -2
lit+we 10 13 16 -2 18 -7
little+lock 8 -3 9 -3 10 -3 11 -2 14 -3 15 41 16 -2 17 -2 18 -14
little+loose 14 7
little+lying 15 7 18 -3
little+masonry 6 -5 14 7
little+noise 1 -5 17 3 18 6
little+not-move 4 -2 12 4
little+open 9 2
little+paper 11 2
little+past 9 2 11 2 14 -2
little+person 1 -5 6 -7 9 4 14 12 17 -4 18 6
little+pipe 7 -2 9 5 11 4 14 -2 18 -2
little+room 7 2 9 4 18 -4
little+routine 17 6
little+smell 0 2
little+socket 2 -2 9 -2 10 20 14 -2 15 -2 18 -5
little+squeak 7 -2 10 24 14 -7 15 4 17 -2 18 -7
little+supposed 6 11 9 3 18 -8
little+tree 6 -7 14 14 18 -2
little+wall 9 -2 14 11 18 -2
little+water 7 -4 9 7
little+we 1 -4 6 3 7 -2 9 14 10 -2 11 -2 12 2 14 -2 15 -2 16 -2 18 4
little+wet 4 -2 7 -4 9 11 14 4 18 -2
little+work 7 -4 9 4
lock+lying 15 5
lock+not-close 5 -4 8 15 14 -3 15 -2
lock+not-hold 8 23 10 -2 14 -2 15 -2 16 -2 18 -5
lock+not-leave 5 7 8 5 18 -3
lock+not-work 8 10 15 -2
lock+paper 18 3
lock+person 5 5 14 -2 15 2
lock+room 8 4 14 -3 15 6 18 -3
lock+routine 18 2
lock+socket 10 9 18 -4
lock+squeak 10 -2 15 9
lock+street 8 -3 14 14 15 -2 18 -2
lock+stuck 5 9 8 -3 18 -3
lock+vehicle 8 -10 9 3 10 6 15 -8 18 18
lock+way 8 19 10 -2 14 -2 15 -2 16 -2 18 -4
lock+we 8 3
loose+masonry 6 -3 14 18 16 -6
loose+much 6 7 14 3
loose+nobody 6 -2 12 8 14 -2
loose+noise 2 -5 10 6
loose+not-breathe 16 3
loose+not-move 7 8 9 -2 14 -4
loose+not-open 6 -3 14 4
loose+open 2 3 10 -3 14 8 16 -3
loose+paper 6 -2 14 5 16 -2
loose+past 1 -2 6 -2 9 -2 11 2 16 -2 18 15
loose+person 2 2 3 -2 5 3 6 6 11 3 12 -4 14 -6 16 4
loose+piece 2 4 6 -8 14 8
loose+pipe 7 8 9 -2 14 -4
loose+power 2 7 10 -5
loose+railing 6 12 12 2 14 -7
loose+room 1 2 6 8 7 -3 14 4 16 -2 18 -3
loose+routine 6 -6 9 2 12 2 14 6
loose+safety 6 -3 14 2 18 4
loose+smoke 1 7 6 -4
loose+socket 2 -5 10 6
loose+soon 6 6 14 -3
loose+spark 2 -8 6 12
loose+squeak 9 -3 10 -2 14 16 16 -2 18 -2
loose+street 9 -2 10 -3 14 26 16 -3 18 -7
loose+stuck 5 3 6 2 7 3 12 -3 14 -2
loose+supposed 6 2
loose+surface 6 -4 14 15 16 -4 18 -2
loose+tobacco 16 5
loose+tree 6 3 16 15 18 -3
loose+wall 2 5 6 23 14 -9 16 -5 18 -3
loose+water 6 -3 7 5 9 6 14 -3
loose+way 2 -6 6 22 7 -4 10 3 14 4 15 -2 16 2 17 -2 18 -8
loose+we 5 15 6 13 7 2 9 -3 10 -2 14 -2 16 -3 18 -10
loose+wire 2 5 6 -7 10 12 14 -3 16 -2
loose+work 9 12 16 -3
lying+much 7 -3 9 -5 16 11 18 -2
lying+noise 16 6 17 -2
lying+not-close 8 2 14 -2
lying+not-move 4 8
lying+not-work 4 7 16 -2
lying+open 14 15 16 -8 18 -2
lying+paper 9 -3 16 7 18 -2
lying+past 16 2
lying+person 2 -2 4 7 5 -2 9 -2 10 -2 11 -2 12 5 14 4 15 -3 17 -4 18 5
lying+room 2 2
lying+routine 7 2 15 -2 16 -3 18 9
lying+smell 1 3
lying+smoke 1 6 16 -3
lying+socket 2 8 10 -3
lying+street 4 23 18 -14
lying+supposed 14 12 18 -11
lying+tree 6 -2 14 -6 16 20 18 -5
lying+vehicle 18 2
lying+water 2 3 7 -3 9 -3 16 11 18 -5
lying+way 2 2 4 7 6 -2 10 -2 14 6 16 2 18 -4
lying+we 4 3 14 10 16 3 18 -11
lying+wet 2 7 10 -3
lying+wire 2 29 10 -4 14 -2 16 -3 17 -2 18 -6
masonry+meter 0 -2 18 4
masonry+move 6 -2 14 6
masonry+much 4 2 6 2 14 -6 16 17 18 -4
masonry+nobody 12 3 14 -2
masonry+noise 14 -2 17 4
masonry+not-move 6 -2 14 -3 18 13
masonry+not-open 6 -3 14 3 18 4
masonry+not-work 13 8
masonry+open 8 3 14 -4 16 7
masonry+paper 6 -2 14 4
masonry+person 3 -2 6 3 14 -2 16 22 18 -9
masonry+piece 1 -2 6 15 14 -8 16 8 18 -2
masonry+railing 0 -3 12 2 14 -12 17 3 18 15
masonry+room 6 -10 14 33 16 -2 18 -8
masonry+routine 0 -3 6 -5 12 5 14 -5 16 -5 18 19
masonry+safety 14 5 18 -3
masonry+smell 11 4 16 -3
masonry+socket 2 3
masonry+soon 6 29 9 -2 14 -6 16 -2 18 -8
masonry+street 6 -9 14 9
masonry+surface 6 -3 14 6 16 -3
masonry+vehicle 6 7 14 -7 15 -2 18 11
masonry+wall 12 5 14 5 16 -6
masonry+way 0 -2 6 -9 14 14 16 11 18 -3
masonry+we 6 20 14 3 16 -3 18 -9
meter+much 0 3 6 -2 13 2 17 2
meter+nobody 10 6 18 -5
meter+noise 17 3
meter+open 17 3
meter+paper 0 5 18 6
meter+person 15 4 16 2
meter+power 10 19 14 -2 18 -6
meter+railing 0 -2 18 4
meter+room 7 -2 13 3 14 3 15 4 18 -4
meter+routine 0 -3 13 3 15 3 18 2
meter+safety 15 13 18 -9
meter+smell 0 34 9 -3 10 -2 14 -2 16 -5 18 -10
meter+soon 18 5
meter+spark 2 9
meter+surface 7 -3 14 4
meter+tree 6 -2 13 3
meter+vehicle 0 2 15 5 18 -4
meter+water 2 -11 7 -5 9 10 10 -3 12 2 14 2 18 15
meter+way 0 -2 18 5
meter+we 10 6 18 -2
monoxide+ringing 0 12 1 -3
monoxide+room 0 12 18 -3
monoxide+wall 0 4
monoxide+we 0 2
move+much 2 2 12 7 18 -3
move+noWater 9 2
move+open 14 -2 16 -2 18 11
move+person 12 -6 18 7
move+routine 7 -2 14 2 16 2 17 7 18 -2
move+safety 14 9 18 -6
move+smell 1 2
move+spark 2 5
move+squeak 10 9 14 7 15 -3 18 -9
move+street 14 3 17 11 18 -11
move+way 6 -2 14 4
move+we 7 -2 9 -2 10 6 11 -2 14 -2 15 -4 16 3 17 2 18 6
move+wet 7 4
much+noWater 9 16 13 2 14 -3 18 -7
much+nobody 9 -2 12 -2 17 3 18 5
much+noise 7 -2 9 -2 17 12 18 -4
much+not-breathe 16 3
much+not-move 5 5 12 -2
much+not-rise 4 3
much+not-stop 6 -2 7 5
much+not-work 6 6 7 -2 9 4 18 -3
much+open 1 15 6 -4 7 -3 11 -2 14 12 17 2 18 -12
much+paper 0 3 1 -3 7 -5 9 -3 12 -2 14 3 17 2 18 6
much+past 7 -2 9 5
much+person 1 2 14 3 15 2 16 3 18 -8
much+piece 6 6 7 3 18 -3
much+pipe 0 6 6 -2 7 2 9 5 18 -4
much+railing 6 9 14 -4 16 -2
much+ringing 9 -2 14 -2 15 -2 16 -2 17 32 18 -15
much+room 3 4 6 -3 7 19 9 -12 11 2 13 -2 16 3 18 -7
much+routine 6 -3 14 5 16 -2 17 9 18 -6
much+safety 6 -3 9 -2 14 4 15 8 18 -4
much+sewage 7 -4 9 12
much+smell 0 8 7 -2 9 -2 11 -2 13 -2 16 18 18 -9
much+smoke 1 17 2 -3 4 -3 15 -2 16 -4 18 -2
much+socket 2 7 9 -2
much+soon 6 2 14 -2
much+spark 2 4
much+squeak 6 12 7 -4 9 8 10 -2 14 -10 16 -2 17 9 18 -4
much+street 4 -4 6 -5 7 -2 11 2 14 23 16 -3 17 3 18 -5
much+stuck 5 4 12 -4 17 4 18 -3
much+sulphur 0 5 16 -4
much+supposed 4 -3 7 -5 9 8 11 5 14 6 18 -4
much+surface 6 -2 13 3 14 3 16 3 18 -2
much+tobacco 16 5
much+tree 3 5 5 4 6 -2 10 -2 11 -2 12 -2 13 2 14 -4 15 -2 16 -6 17 -2 18 13
much+vehicle 1 2 6 -3 7 16 9 -8 15 3 16 -2 18 -4
much+wall 0 -4 6 -2 7 2 9 -4 14 6 16 8 18 -3
much+water 7 4 9 4 11 2 17 -2 18 2
much+way 1 3 2 -2 6 2 9 4 14 -11 16 12 18 -4
much+we 2 2 3 2 5 2 7 -6 9 8 14 -2 16 -2 17 4 18 -7
much+weapon 3 6 18 -3
much+wet 7 9 9 2 16 -2 18 -2
much+wire 1 4 2 -2
much+work 7 -4 8 5 9 4 10 -2 12 -2 14 -2 16 -2 18 7
noWater+nobody 9 7 18 -4
noWater+person 6 -2 9 9 13 4 14 -2 18 -4
noWater+routine 9 8 18 -5
noWater+street 9 8 18 -5
noWater+stuck 9 8 18 -5
noWater+surface 6 -2 9 -4 13 12 14 -3
noWater+water 9 3
noWater+way 9 17 16 -2 18 -6
noWater+we 9 18 18 -9
nobody+noise 17 5
nobody+not-move 12 4
nobody+not-open 7 6
nobody+not-work 1 2 5 11 12 -10
nobody+open 5 -6 12 7 16 5 17 3 18 -3
nobody+paper 5 2 9 -5 12 -2 18 9
nobody+person 1 6 7 2 12 3 13 3 16 5 18 -13
nobody+railing 12 4
nobody+ringing 1 -4 15 5
nobody+room 1 2 13 3 15 -2 18 -2
nobody+routine 6 -2 11 13 12 5 14 -3 16 2 18 -11
nobody+safety 11 17 18 -14
nobody+smoke 1 2
nobody+socket 10 13 18 -8
nobody+street 9 5 18 -3
nobody+stuck 5 -10 12 12 13 5 18 -3
nobody+supposed 1 -8 18 13
nobody+tree 6 -3 11 -2 16 14 18 -3
nobody+vehicle 1 -9 5 -2 15 3 18 13
nobody+wall 7 2
nobody+water 7 2 9 -5 18 6
nobody+way 1 -2 6 2 18 3
nobody+we 0 -2 1 2 7 6 11 8 12 -3 14 -3 15 -2 16 -3
nobody+work 13 6 18 -3
noise+not-close 8 -7 17 9
noise+open 7 -5 14 -3 15 3 17 -3 18 12
noise+paper 0 -2 4 -2 17 14 18 -5
noise+past 0 -2 17 3 18 2
noise+person 0 -3 1 -4 3 -3 7 -2 9 -2 10 -2 11 -2 12 -2 14 -2 15 -2 16 -3 17 31
noise+piece 6 2
noise+pipe 11 7 17 -3
noise+railing 14 -2 17 4
noise+room 3 -9 12 3 18 10
noise+routine 0 -2 10 -2 12 4 14 -2 17 21 18 -14
noise+safety 17 6 18 -5
noise+smell 1 2
noise+socket 2 -5 10 6
noise+soon 13 5 17 -2 18 -2
noise+spark 1 4 2 -3
noise+squeak 17 4
noise+street 17 5 18 -2
noise+stuck 0 5 17 7 18 -6
noise+supposed 0 4 11 -2 16 2
noise+vehicle 15 4
noise+water 0 4 7 -3 9 2 11 -2
noise+way 8 8 17 -4
noise+we 0 4 1 -3 7 -2 9 -2 10 -2 11 -2 14 -2 16 -2 17 24 18 -8
noise+weapon 3 -10 17 -4 18 16
noise+wire 2 -12 10 16 17 -2
noise+work 0 -3 12 3 13 3 17 -13 18 15
not-breathe+person 1 -2 4 7
not-breathe+tobacco 16 3
not-breathe+way 1 25 4 -14 16 -2
not-breathe+we 16 5
not-close+not-leave 5 2 8 3 14 -2
not-close+not-open 7 6 9 -3
not-close+not-work 5 -2 8 -3 12 -2 14 15
not-close+open 7 3
not-close+past 14 13 18 -7
not-close+person 8 2 14 7 16 -2 17 -2 18 6
not-close+room 5 -4 8 10 12 -2 14 13 18 -3
not-close+routine 14 6 18 -3
not-close+safety 14 4 18 -2
not-close+smell 14 -2 16 -2 18 13
not-close+supposed 8 2 14 -2
not-close+tree 14 9 18 -5
not-close+water 7 6 9 -3
not-close+way 8 2 14 6
not-close+we 5 3 14 3
not-hold+way 8 19 15 -2 16 -2 18 -4
not-leave+not-work 5 -12 18 18
not-leave+person 5 14
not-leave+room 5 15 8 2 18 -7
not-leave+routine 5 4 18 -2
not-leave+stuck 5 5 18 -2
not-leave+trapped 5 3
not-leave+vehicle 5 -9 18 17
not-leave+way 5 -4 18 9
not-leave+we 1 6 5 6 8 -2 14 -2 18 -4
not-move+open 4 3
not-move+paper 4 -2 12 4
not-move+person 4 8
not-move+pipe 7 5 14 -2
not-move+street 4 5
not-move+vehicle 14 -2 18 8
not-move+we 4 -2 5 12 12 -4 18 -2
not-open+not-work 5 16 12 -3 14 -4 16 -3 18 4
not-open+open 7 3 14 5 18 -4
not-open+paper 14 6 18 -4
not-open+past 1 6 14 5 18 -5
not-open+person 5 -3 12 3 15 2 16 -2 18 3
not-open+room 5 15 14 -3 18 -4
not-open+routine 14 5
not-open+smell 1 4
not-open+smoke 1 4 16 -2
not-open+street 6 -3 14 4
not-open+stuck 5 2 13 3
not-open+trapped 5 2
not-open+water 7 6 9 -3
not-open+way 6 -3 14 4
not-open+we 5 4 9 -3 13 2 14 2 16 -3 18 3
not-rise+past 4 3
not-rise+person 4 6
not-stop+pipe 0 -2 6 -2 7 19 9 -2 14 -4 18 -2
not-stop+room 9 4
not-stop+wall 6 -4 7 7 14 -2
not-stop+water 7 11 9 -10
not-work+open 15 4
not-work+paper 2 -4 5 2 9 -6 10 8 11 8 12 -2 18 -3
not-work+person 4 36 9 -2 10 -2 12 -3 15 -2 16 -3 17 -2 18 -14
not-work+piece 13 2
not-work+power 10 -5 12 -3 13 14
not-work+room 5 15 10 -2 13 7 14 -3 15 -3 16 -2 18 -6
not-work+routine 10 4 18 -2
not-work+smell 0 2
not-work+smoke 1 2
not-work+socket 2 -5 9 -2 10 29 14 -2 15 -2 18 -7
not-work+squeak 6 8 18 -2
not-work+street 9 -2 10 29 14 -5 15 -2 18 -8
not-work+stuck 5 13 12 -12
not-work+water 7 -3 9 8
not-work+way 4 5 10 6 18 -3
not-work+we 5 6 7 -2 8 -3 9 -2 10 -2 11 3 12 3 13 3 14 4 15 3 16 -2 18 -7
not-work+work 4 3 10 5 18 -2
open+paper 14 3
open+past 16 3 18 -2
open+person 1 -6 4 2 6 -2 7 -2 8 2 11 2 14 -2 16 18 18 -11
open+piece 16 3
open+pipe 7 2 9 -3 11 2
open+power 2 7 10 -5
open+routine 11 2 14 8 18 -6
open+sewage 7 -10 16 14
open+smoke 1 -8 16 12 18 -2
open+socket 2 4
open+street 8 3 10 -2 11 -2 14 -6 16 8 18 3
open+stuck 3 3 5 -5 6 2 8 3 12 2 18 2
open+supposed 9 3
open+tobacco 16 14 18 -5
open+vehicle 1 2 15 4
open+wall 6 3
open+water 7 -2 9 8
open+way 6 7 8 -2 9 -2 14 6 16 4 18 -4
open+we 5 -5 7 -2 8 5 9 -2 11 2 12 -2 14 -2 16 4
open+wet 7 -5 9 9
open+wire 2 10 10 -4
open+work 8 15 14 7 16 -2 18 -9
paper+past 0 -3 9 3 11 5 14 4 18 -6
paper+person 4 -8 11 2 16 6 18 5
paper+piece 14 6 18 -3
paper+pipe 7 -4 9 2 14 -4 18 13
paper+power 11 2
paper+railing 14 10 18 -8
paper+ringing 17 9 18 -7
paper+room 0 -2 7 11 18 -7
paper+routine 0 -3 9 4 11 3 14 3 15 -2 16 -2 17 5 18 -2
paper+safety 18 5
paper+sewage 9 4
paper+smell 0 3 14 -3 16 13 18 -8
paper+socket 10 4
paper+soon 13 3 15 6 17 -2
paper+spark 2 2 16 -2
paper+squeak 9 4
paper+street 14 13 18 -6
paper+stuck 5 3 12 -3 18 2
paper+threat 3 -5 18 9
paper+trapped 5 -11 18 13
paper+tree 3 2 14 -2 18 3
paper+vehicle 9 3 18 6
paper+wall 7 -4 9 -4 14 16 16 3 18 -7
paper+water 7 -9 9 -5 11 3 14 5 16 2 18 14
paper+way 10 4 14 9 16 3 18 -11
paper+we 1 -2 3 -3 5 -6 7 -3 9 9 13 2 14 5 18 3
past+person 4 -5 5 14 9 2 11 -2 12 -5 14 -4 16 -2 17 2 18 9
past+pipe 7 -7 9 10 11 -2 14 10 18 -4
past+power 10 5 18 -2
past+ringing 7 -2 13 6
past+room 0 -2 7 -11 18 18
past+routine 0 -3 4 -5 9 2 11 2 12 6 17 -2 18 4
past+safety 9 -3 14 -4 15 8
past+sewage 9 6 14 -2 18 -2
past+smell 1 7 18 -2
past+socket 2 -5 10 -7 16 22 18 -3
past+soon 6 3
past+squeak 9 3
past+street 14 -4 15 -8 18 17
past+stuck 5 -10 12 13
past+supposed 1 19 14 -3 16 -2 18 -10
past+surface 7 -3 14 3 16 7 18 -2
past+tree 9 10 14 -2 18 3
past+vehicle 15 -6 18 9
past+wall 1 -8 14 20 18 -6
past+water 7 -6 9 4 14 11 18 -3
past+way 1 -10 14 8 16 13 18 -6
past+we 4 -6 5 -6 9 3 12 11 18 6
past+wire 2 -5 10 -7 16 22 18 -3
person+piece 1 2 6 3 14 -2 16 2 18 -2
person+pipe 0 2 7 -3 9 13 11 4 13 -2 14 2 18 -8
person+power 11 3 12 -2 13 2
person+railing 6 4 14 2 18 -2
person+ringing 1 7 3 4 4 13 5 10 9 -2 12 -6 14 -2 15 -4 16 -4 17 -2 18 -7
person+room 3 4 5 9 9 -2 11 -2 12 -2 14 -3 16 -3 17 2 18 -3
person+routine 3 -3 4 -4 9 -2 12 5 14 -2 15 6 18 5
person+safety 1 3 12 -3 15 13 17 3 18 -9
person+shock 2 7
person+smell 0 3 1 2 14 -2 16 -4 17 -2 18 12
person+smoke 1 -8 4 -2 14 -2 16 23 18 -3
person+socket 2 3 10 5 12 -4
person+soon 3 6 4 -2 10 3 14 -2 16 -2 18 3
person+spark 2 3
person+squeak 12 2
person+stop 7 -2 18 8
person+street 3 4 4 -4 7 -2 10 15 15 -2 16 -3 17 -2
person+stuck 2 2 5 8 12 -3 13 2 18 -2
person+sulphur 14 -4 16 21 17 -2 18 -6
person+supposed 3 4 4 -5 9 2 11 -3 14 10 15 -2 16 -4 18 6
person+surface 1 4 7 -2 12 -3 14 15 16 -3 18 -4
person+threat 3 19 17 -2 18 -10
person+tobacco 3 -3 12 -4 16 22 17 -2 18 -4
person+trapped 5 16 18 -4
person+tree 6 7 14 3 16 -2
person+vehicle 3 6 5 -3 6 -2 14 -3 15 15 16 -4 17 -3
person+wall 2 2 3 -5 4 7 5 -2 6 5 9 -2 16 3 17 9 18 -10
person+water 7 2
person+way 4 5 5 -6 7 -6 10 -2 11 -2 12 5 15 -2 16 8 17 4 18 -2
person+we 0 2 3 6 5 -5 9 3 12 11 16 3 18 -14
person+weapon 3 11 16 -2 17 -4 18 10
person+wet 7 -6 9 7 14 5 16 4 18 -4
person+wire 2 8 6 -4 10 -2
person+work 0 -2 13 6 17 -16 18 17
pest+we 16 5 18 -3
pest+wire 2 3
piece+pipe 9 -2 14 13 18 -4
piece+room 6 12 14 -4 18 -3
piece+routine 1 -2 16 4 18 2
piece+street 6 -6 9 -2 10 -2 14 23 18 -4
piece+vehicle 6 5
piece+way 6 5 14 -5 16 3
piece+we 6 22 14 -2 18 -13
piece+wire 2 5 6 -3
piece+work 14 3 18 -2
pipe+power 9 -2 11 5 13 -2
pipe+room 7 4 9 -2 11 2 13 -2
pipe+routine 0 3 9 3 11 3 14 -2 18 -3
pipe+sewage 7 3 9 3 14 -2 18 -2
pipe+smell 0 2 7 2 9 -2
pipe+soon 9 4 18 -2
pipe+spark 2 -7 11 9
pipe+squeak 9 3
pipe+street 0 11 7 5 9 -5 14 4 18 -5
pipe+stuck 7 -4 9 -2 14 8
pipe+sulphur 0 3
pipe+supposed 9 8 18 -4
pipe+wall 6 -3 7 -2 14 9
pipe+water 7 7 14 -2
pipe+way 7 9 9 -8
pipe+we 0 -3 7 21 18 -8
pipe+wet 7 4 9 -4
pipe+work 0 10 9 -2 14 2 18 -4
power+room 9 -2 10 29 14 -2 16 -2 18 -11
power+routine 10 28 14 -2 18 -14
power+socket 10 7 18 -2
power+street 2 4 10 -3
power+vehicle 10 5 18 -2
power+water 2 -6 9 -2 10 14 11 2
power+way 10 5
power+we 0 -2 10 3 11 4 18 -2
power+wire 2 8 10 -6
railing+routine 0 -2 6 -2 12 3 14 13 17 2 18 -3
railing+shock 2 3
railing+surface 12 -2 14 10 18 -2
railing+wall 6 6 14 -5
railing+way 0 -2 6 20 14 -12 16 -3 18 2
railing+we 12 6 18 -4
railing+work 6 9 14 -2
ringing+room 1 13 15 -5
ringing+routine 17 12 18 -9
ringing+wall 0 4
ringing+we 0 4
ringing+work 1 2
rise+we 0 3
room+routine 0 -2 7 -2 12 2 13 2 15 7 18 -2
room+safety 14 7 18 -6
room+smell 0 7 5 -2 9 -2 13 -2 16 17 18 -8
room+smoke 1 2 16 10 18 -2
room+socket 2 3 10 11 18 -4
room+soon 3 8 18 -4
room+spark 2 5
room+squeak 12 2
room+street 6 -5 10 8 14 2
room+stuck 2 3 5 4 7 -2 8 -2 9 -2 10 17 14 3 15 -2 18 -9
room+sulphur 0 10 16 -6
room+supposed 3 7 11 -2 14 -2 18 2
room+surface 5 -2 7 -3 12 -2 14 30 18 -9
room+tobacco 1 -9 16 13
room+touch 2 2 10 -2
room+trapped 5 3
room+tree 3 8 18 -4
room+vehicle 1 3 15 4 18 -4
room+wall 6 -9 14 13 18 -2
room+water 7 14 18 -3
room+way 0 2 1 2 6 4 7 -2 16 6 18 -6
room+we 0 -2 3 16 7 5 9 -2 11 2 12 -2 14 2 15 -2 16 -2 17 -2 18 -7
room+weapon 3 -7 17 -4 18 14
room+wet 7 2
room+wire 2 3
room+work 7 -4 10 21 12 2 14 -3 18 -8
routine+safety 6 -5 9 2 10 -2 11 7 12 -2 15 -7 18 14
routine+sewage 9 7 14 -2 18 -2
routine+smell 0 2 11 4 16 4 18 -5
routine+smoke 1 -2 16 4
routine+socket 10 5 18 -2
routine+squeak 14 9 18 -3
routine+stop 9 2
routine+street 1 -2 7 -2 9 5 10 -2 11 2 18 6
routine+stuck 1 -3 9 3 11 2 18 6
routine+supposed 7 -2 11 2 16 3
routine+tobacco 16 4
routine+tree 6 -4 14 7
routine+vehicle 5 -2 10 2 15 2 16 3
routine+wall 12 9 16 -7
routine+water 7 -9 9 22 10 -2 14 -2
routine+way 0 -3 7 -3 9 2 10 2 12 2 16 4
routine+we 1 -3 4 -3 5 -2 7 -5 9 -4 10 2 11 3 12 5 15 2 16 -2 17 4 18 8
routine+wet 7 -2 9 6
routine+wire 2 -2 10 31 14 -2 18 -15
routine+work 0 -2 12 4
safety+squeak 9 -2 10 -2 14 35 15 -5 16 -2 17 -2 18 -10
safety+supposed 18 4
safety+tree 6 -3 14 6
safety+vehicle 14 -3 15 -9 18 20
safety+water 18 2
safety+way 14 10 18 -4
safety+we 5 -2 7 -2 9 -4 10 -2 11 8 12 -3 14 -5 15 6 16 -2 17 -2 18 14
sewage+smell 0 -2 7 2 9 23 16 -7 18 -4
sewage+squeak 7 -5 9 13
sewage+supposed 9 9 18 -5
sewage+vehicle 7 -3 9 9
sewage+we 9 2
shock+socket 2 3 10 -3
shock+touch 2 2 10 -2
shock+water 2 5 9 -5
shock+we 2 7
smell+smoke 1 20 16 -7 18 -3
smell+socket 1 -6 2 12 10 -3 16 -2
smell+spark 2 8 16 -2
smell+street 0 3
smell+stuck 2 4
smell+sulphur 0 13 11 -2 16 -5
smell+supposed 1 2 11 4 16 -4
smell+tobacco 0 23 16 -16 18 -2
smell+tree 2 2 16 -2
smell+vehicle 0 3
smell+wall 0 -2 14 -5 16 24 17 -2 18 -6
smell+way 0 3 6 -2 9 -3 10 -2 14 -3 15 -2 16 24 18 -8
smell+we 0 7 16 9 18 -6
smell+wire 2 2
smell+work 16 3 18 -2
smoke+socket 1 -7 2 14 10 -2
smoke+street 1 -2 16 4
smoke+stuck 1 -2 16 4
smoke+supposed 1 3
smoke+surface 1 9 14 -3 16 -3
smoke+tobacco 1 -19 16 25
smoke+vehicle 1 6 16 -2
smoke+way 1 5 2 -3 6 -2 16 9 18 -3
smoke+we 1 6
smoke+wire 1 2 2 -2
smoke+work 1 2
socket+spark 2 7 10 -2
socket+squeak 2 3 10 2
socket+street 10 4
socket+stuck 2 -2 9 13 10 2 14 -2 18 -4
socket+touch 2 2 10 -2
socket+tree 2 2 16 -2
socket+vehicle 10 11 18 -5
socket+wall 2 7 10 -5
socket+water 2 15 7 -2 9 -5 10 -4
socket+way 2 27 10 -7 16 -3 18 -4
socket+we 2 4 9 -2 10 9 18 -5
socket+wet 2 4 10 -2
socket+wire 16 10 18 -2
socket+work 10 13 13 -5 18 -2
soon+street 6 4 14 -4
soon+stuck 14 2
soon+supposed 3 7 18 4
soon+tree 6 9 14 -3
soon+vehicle 10 2
soon+water 18 5
soon+way 6 4 10 4 18 -2
soon+we 10 7 18 -2
spark+stuck 2 7
spark+supposed 13 2
spark+tree 2 2 16 -2
spark+way 2 2 13 2 16 -2
spark+we 2 7 15 -2
squeak+tree 6 4 14 -2
squeak+vehicle 7 -4 9 11 13 4 18 -2
squeak+way 14 7
squeak+we 5 11 10 6 14 -7 15 -2 17 -2 18 -3
stop+water 9 6 18 -2
stop+we 18 3
street+stuck 1 -2 9 4 10 -2 11 2 14 -5 16 2 18 8
street+supposed 4 -4 7 -5 9 10 11 4 14 6 15 -2 16 -4 18 6
street+surface 14 3 18 -2
street+tree 6 8 14 -15 16 17
street+vehicle 1 10 4 -4 6 -2 7 -4 9 3 10 -2 15 -2 16 -4 18 13
street+water 7 -7 9 21 11 3 14 -4 18 -4
street+way 7 -2 9 2 10 2
street+we 3 -3 5 -2 7 -3 8 3 9 -2 11 5 14 7 16 2
street+weapon 3 15 14 -2 18 -6
street+wet 7 -5 9 8
street+wire 2 22 10 -6 14 -4 18 -3
street+work 0 -3 4 -2 13 2 14 -2 15 8 17 3
stuck+supposed 14 2
stuck+surface 14 2
stuck+vehicle 5 -3 12 3
stuck+wall 6 3
stuck+water 7 3
stuck+way 5 -6 6 2 12 5 14 5
stuck+we 0 2 7 -3 9 -4 10 3 11 -2 12 5 14 2 15 -2 16 -2 18 7
stuck+weapon 13 11 18 -3
stuck+work 7 -2 8 3 9 -5 10 16 13 7 14 -5 18 -4
sulphur+wall 14 -4 16 22 17 -2 18 -6
sulphur+way 0 7 16 -6
sulphur+we 16 2
supposed+touch 2 11 13 -2 18 -3
supposed+vehicle 1 -10 12 2 14 3 15 3 18 9
supposed+water 0 3 7 -3 11 4
supposed+way 0 -2 1 -2 4 -9 7 -3 9 8 14 -3 15 4 18 11
supposed+we 1 -4 2 7 3 2 7 -3 9 -2 11 3 13 -4 16 3 18 4
supposed+wet 7 -4 9 11 18 -2
supposed+work 18 3
surface+tobacco 14 -6 16 16 18 -2
surface+wall 6 -4 14 18 16 -4 18 -4
surface+water 7 -4 14 9
surface+way 6 -2 14 2 16 10 18 -3
surface+we 5 -2 6 -2 14 15 16 3 18 -6
surface+wet 9 2
surface+work 1 2
threat+we 3 2 18 6
threat+weapon 3 12 18 -8
tobacco+way 3 -3 7 -2 14 -2 16 29 17 -2 18 -7
tobacco+we 3 -3 14 -6 16 20 18 -2
trapped+we 5 10 15 -4 16 -2 18 6
tree+vehicle 6 2
tree+water 7 4 9 -4
tree+way 6 9 9 -2 10 -2 14 5 16 -10 18 10
tree+we 3 6 5 6 6 2 12 -2 14 -3 16 2 18 -9
vehicle+water 7 4 9 -2
vehicle+way 1 -3 5 -2 9 2 15 6 18 4
vehicle+we 1 5 5 -2 10 7 14 4 15 2 18 -8
vehicle+wet 9 6 18 -2
wall+water 7 4 9 -7 14 14 16 -2 18 -5
wall+way 2 2 6 7 14 -2 16 -3
wall+we 6 -2 7 22 9 -2 14 5 17 -2 18 -13
wall+wet 6 -2 7 -2 9 -3 14 29 16 -3 17 -2 18 -6
wall+wire 2 16 6 -6 10 -6
water+way 7 4 9 13 14 -2 16 -5
water+we 3 3 6 -2 7 10 9 2 10 -3 14 -3 16 -2
water+wet 7 10 9 -4 16 -2
water+wire 2 3
water+work 7 3 9 8 18 -7
way+we 0 2 1 -2 2 -3 3 -2 4 2 6 17 10 2 14 -5 16 4 18 -8
way+weapon 3 22 16 -2 18 -11
way+wet 7 -4 9 12 18 -2
way+wire 6 -3 8 -2 10 24 14 -2 16 -3 18 -5
way+work 4 3 18 2
we+wet 9 4 14 8 16 -2 18 -3
we+wire 1 -2 10 9 18 -3
we+work 7 3 9 -5 10 5 18 6
~<12> 1 2 4 3 10 3 18 -2
~<14> 18 3
~<16> 1 -2 10 3 18 8
~<ab> 1 -2 5 8 14 -2 15 -2 16 -3 18 6
~<abe 3 -2 4 2 5 3 12 2 16 -2 17 3
~<abf 9 6 16 6 18 -4
~<abg 5 -2 7 2 8 -3 9 -3 12 -2 14 7 15 8 16 5 18 -5
~<abl 1 2 7 -4 9 6
~<abo 6 7 7 3 14 -3 17 3 18 -6
~<abs 8 8 11 2 14 -4
~<abw 9 8 16 -2 18 -2
~<acr 2 10 10 3 14 -2 18 -3
~<add 10 -3 16 -2 18 8
~<adv 5 -2 7 4 12 8 14 -2 16 -2 17 2 18 -5
~<aft 14 6 18 2
~<aga 1 -3 2 -4 3 2 7 -2 8 -2 9 -2 10 5 12 5 14 2 17 -2 18 5
~<age 2 5 5 8 9 4 10 3 12 -7 13 -2 14 -3 16 -2
~<agr 14 4
~<ala 1 4 5 7 9 -2 10 -3 14 -2 15 8 16 -2 17 6 18 -9
~<all 1 -3 5 -2 7 -2 9 2 10 7 17 2 18 4
~<alr 12 2 14 -2 18 4
~<alt 1 2 2 -2 3 -2 9 -2 10 -3 16 6 18 6
~<am> 3 5 8 -3 9 -2 10 -2 14 2 15 -2 18 8
~<amb 18 4
~<an> 3 -4 5 10 6 2 7 -2 14 6 18 -6
~<and 3 2 4 2 5 2 14 -2 17 2 18 -3
~<anf 2 3 12 3
~<ang 1 2 14 -2 18 3
~<ans 5 2 12 -3 14 3 16 4 18 -2
~<ant 16 2 18 4
~<any 1 4 5 -2 8 12 9 -2 12 -2 14 -6 15 -3 16 -3 18 6
~<apa 5 -2 7 3 8 2 9 -3
~<app 6 -3 14 -2 16 4 17 2 18 5
~<arb 4 4 7 2 14 -4 18 4
~<are 3 3 4 3 5 2 11 -2 12 -2 15 -2 16 -3 17 3
~<arm 2 3 3 2 4 3 18 -3
~<aro 6 -2 15 6 18 2
~<as> 2 3 9 -2 10 -2 11 4 13 -2 15 6 17 -2
~<ask 5 -3 12 3 14 -2 15 -2 18 10
~<ast 6 -2 14 -9 16 13
~<at> 5 -2 6 -2 7 -2 8 -4 9 2 10 3 12 -2 13 -2 14 -3 15 -7 16 7 17 18
~<att 4 -3 7 3 8 -2 9 -2 11 3 15 -2 16 -2 17 4 18 4
~<auc 14 -2 18 8
~<auf 0 2 6 -2 9 -2 12 4 13 -2 16 5
~<aus 0 7 1 3 5 3 8 -2 14 -2 15 3 16 -6 18 -4
~<aut 1 -2 7 -3 9 2 18 11
~<awa 5 -2 7 -2 9 2 10 -2 14 -2 18 8
~<bab 17 14 18 -6
~<bac 5 2 7 7 9 6 10 -2 12 -2 15 -2 16 7 17 -2 18 -7
~<bad 5 9 8 -2 14 3 18 -5
~<bal 1 -2 4 -2 5 2 6 -2 9 -2 11 -2 16 3 18 11
~<ban 2 -2 6 -3 7 -2 8 -2 9 -2 10 -2 14 17 15 -2 16 -4 17 18 18 -8
~<bar 1 -2 16 2 18 4
~<bas 7 8 11 3 12 2 17 5 18 -10
~<bat 3 13 4 4 6 -3 9 3 10 2 15 3 16 -3 17 -2 18 -11
~<bau 6 -9 14 8 16 15 17 2 18 -6
~<be> 6 2 9 5 10 -4 14 5 18 -2
~<bec 17 2 18 -2
~<bed 1 2 3 8 8 -3 9 -2 16 12 18 -8
~<bee 5 11 9 2 12 -2 14 -2 15 3 16 2 17 -2 18 -5
~<bef 4 -3 5 -3 6 3 9 -2 16 -2 18 10
~<beh 5 4 11 -3 13 -2 14 2 16 3 18 4
~<bei 0 4 1 6 5 -3 7 6 10 -2 14 -4 16 -4 17 -2 18 2
~<bek 7 -2 9 2 18 6
~<bel 1 -2 2 10 6 12 7 -2 10 8 13 -6 15 -5 17 3 18 -11
~<ben 3 -2 8 -2 10 -2 14 7 18 5
~<ber 1 2 16 -2 18 8
~<bes 3 2 5 2 9 -3 12 -2 14 3 17 -2 18 5
~<bet 1 2 5 5 9 -2 12 2 14 -2 15 -2 16 -2 17 -2 18 4
~<bew 10 3 18 3
~<bez 13 2 15 3
~<big 6 8 14 -2 16 -2 18 3
~<bik 14 -2 15 17 18 -9
~<bil 4 -5 9 3 11 2 17 2 18 3
~<bin 1 8 7 -2 16 -5 18 4
~<bir 5 5 10 3 12 -2 14 -2 16 5
~<bis 4 -2 9 -2 10 -2 14 -2 16 4 17 3 18 7
~<bit 0 4 1 2 6 -2 9 -2 10 5 11 5 13 -2 17 -2 18 -2
~<bla 1 8 4 -4 10 12 14 5 16 -2 18 -10
~<ble 10 2 11 6 18 -4
~<bli 1 -2 2 33 9 -3 11 -2 15 4 16 -4 17 -2 18 -14
~<blo 0 6 1 -3 3 2 7 -2 14 -2 15 5 16 2 18 -3
~<blu 4 12 14 -2
~<bod 16 4
~<boi 0 2 7 3 9 -3 11 11 15 -2 18 -4
~<bol 5 17 14 3 15 -2 18 -7
~<boo 7 12 14 -2 18 -3
~<bot 8 -3 14 -6 16 12
~<box 2 11 5 15 9 -2 10 -5 18 -8
~<bra 1 -2 6 3 7 4 10 -2 11 5 15 4 16 2 17 -2 18 -6
~<bre 1 9 3 5 4 2 5 -3 6 -2 7 -2 9 -2 10 3 11 9 14 3 15 -2 16 -3 17 -2 18 -11
~<bri 4 2 6 11 8 -2 9 -2 10 -2 15 2 16 -2 17 -2 18 2
~<bro 1 -2 2 -2 4 2 5 2 6 3 8 -4 9 -2 12 -2 13 -2 14 6 15 -2 16 8 17 -2 18 -2
~<bru 7 -2 9 6 13 3 18 -3
~<buc 7 3
~<bui 0 8 1 -3 2 -2 7 -3 8 6 14 -6 17 5
~<bul 7 3 10 6
~<bur 1 -7 5 -3 7 4 9 -2 10 10 14 2 18 4
~<bus 0 -2 5 7 9 -2 12 -4 15 -2 16 5 18 4
~<but 10 -4 12 6 13 10 18 -6
~<buz 14 -2 16 -2 17 20 18 -5
~<by> 0 3 2 4 5 -2 6 9 7 -3 8 -2 10 -3 11 -2 12 5 14 -2 15 -3 16 2 17 -2 18 -2
~<cab 2 -8 10 11
~<cal 1 5 5 -2 7 2 9 3 10 -2 12 5 15 -2 16 3 17 -2 18 -5
~<cam 1 -2 7 6 9 -3 11 2 14 7 16 -2 18 -4
~<can 1 2 3 -3 5 6 8 7 9 -3 10 -3 14 -4 15 3 16 -2 17 -2 18 3
~<car 7 2 9 -3 10 7 13 5 14 -3 15 3 17 4 18 -8
~<cat 14 -3 17 11 18 3
~<cau 1 24 6 3 14 -4 16 -2 18 -10
~<cei 6 12 7 2 9 -3 14 2 18 -5
~<cel 1 -5 4 4 7 -2 9 -2 10 2 16 3 17 -2 18 9
~<cha 5 -2 9 -2 10 8 14 -2 15 2 16 -2 18 2
~<che 5 2 7 -2 12 -2 18 4
~<chi 3 3 15 2 17 -4 18 5
~<cle 0 2 4 2 7 -3 9 5 14 -2 15 -2 16 4
~<clo 8 -4 13 2 14 3 17 2 18 2
~<cod 8 -5 11 3 17 2 18 5
~<col 5 5 7 -2 9 4 11 4 14 2 18 -6
~<com 2 2 5 -2 7 2 9 -3 10 -2 11 2 17 -2 18 2
~<con 7 -3 9 -2 14 2 16 3 17 7
~<coo 0 9 9 -2 16 9 17 -3 18 -4
~<cor 6 2 7 -3 9 5 16 2 17 5 18 -2
~<cou 5 -3 9 -2 10 -2 12 -4 14 4 18 11
~<cov 2 9 9 2 18 -3
~<cra 1 2 2 -2 6 2 9 2 10 -2 14 8 15 8 16 -3 18 -8
~<cre 6 8 9 -2 16 3
~<cro 9 -3 11 2 14 2 18 3
~<cup 0 2 14 2
~<cur 1 20 9 -2 10 -2 14 13 16 -2 18 -14
~<cut 10 3 14 -3 15 3 16 11
~<da> 6 -2 18 4
~<dac 1 10 6 5 14 -5 16 -4
~<dam 7 -2 9 -3 12 -2 18 7
~<dan 5 -5 6 3 10 -2 12 4 14 -2 15 -2 16 -2 17 -2 18 11
~<dar 10 4 18 4
~<das 18 5
~<dau 16 -2 17 -2 18 12
~<day 1 -6 8 2 10 6 11 -2 14 -2 17 3 18 4
~<dea 6 5 10 2 14 -4 15 2 16 2 18 -3
~<deb 6 -4 12 2 16 4 18 6
~<dec 6 7 9 -2
~<def 8 -3 10 13 12 -2 14 -9 15 3 16 4
~<dem 1 2 9 2 18 5
~<den 9 3 10 -2 18 8
~<dep 9 2 14 3 16 2
~<der 2 2 14 4 18 -6
~<det 15 7 18 -3
~<die 1 2 6 2 14 2 18 -2
~<dir 6 -4 13 3 14 4 18 3
~<dis 9 -2 12 5 13 11 14 -4 15 15 18 -13
~<do> 1 -3 7 -8 10 9 14 -2 15 -2 18 16
~<doe 5 -3 7 -2 11 -2 12 5 13 7 16 -3 17 -2
~<dog 8 4 17 9 18 -4
~<don 1 2 8 -3 9 -2 14 -2 17 4 18 7
~<doo 5 4 8 4 9 -3 10 -2 11 -2 14 7 15 -2 16 -3 17 2 18 -5
~<dor 18 6
~<dow 2 12 5 -3 7 9 9 -2 10 -4 12 5 14 2 15 -2 16 -3 17 -2 18 -10
~<dra 2 2 7 -2 13 3 16 5
~<dre 11 4 18 2
~<dri 6 -2 9 9 10 -2 11 6 14 6 15 -3 16 -2 18 -5
~<dro 6 3 7 -3 11 4 14 -4 15 2 16 -3 18 4
~<dru 7 9 9 -8 17 2 18 -2
~<dry 13 6 18 -2
~<dum 1 2 7 2 16 6 18 -5
~<dun 13 4
~<dur 4 -2 6 6 10 2 14 -4 16 -2 17 -5 18 8
~<dus 7 3 11 4 16 -3
~<egg 16 6 18 -2
~<eig 18 11
~<eim 7 2
~<ein 0 2 2 3 5 -2 7 -2 10 -2 18 4
~<ele 5 2 9 -2 10 3 12 8 14 -2
~<emp 5 -2 6 2 7 -2 9 5 10 15 14 -3 16 -2 18 -6
~<end 12 4 18 -3
~<eno 8 17 13 -2 14 -3 18 -7
~<ent 1 3 6 7 7 -2 8 -2 9 -2 10 -3 14 3 15 2 16 5 17 -2
~<er> 3 10 4 4 10 2 14 -3 18 -2
~<erd 0 11 12 3 18 -7
~<erl 1 -4 18 8
~<err 5 4 9 -2 12 -2 14 -2 18 4
~<es> 0 4 1 5 2 8 5 -2 7 4 11 -2 12 -2 13 -2 14 -5 15 -2 16 -3 17 -2 18 3
~<ess 1 6 14 -2 18 2
~<etw 1 2 10 -2 15 6 17 2
~<eve 1 2 4 -2 7 3 10 -2 13 -2 15 -2 17 9 18 -2
~<exa 14 -2 15 2 18 4
~<exc 3 2 6 2 9 4 14 -3 18 2
~<exp 1 6 12 2 14 -3 16 -3 18 3
~<fah 7 8 8 -4 12 10 15 -2 18 -8
~<fal 4 -2 6 -3 14 3 16 5 18 5
~<fam 10 -2 14 -5 16 -3 17 4 18 9
~<fan 10 8 18 -3
~<far 6 -2 7 -2 14 4 18 4
~<fas 6 5 7 2 14 -2
~<fat 4 5
~<fau 9 2 11 4 15 -2 18 -2
~<feh 6 -2 9 -2 10 -2 13 4 14 19 15 2 16 -2 18 -10
~<fei 14 6 17 -2 18 2
~<fel 4 2 10 4 13 5 18 -3
~<fen 6 -3 14 12 15 -2 16 7 18 -5
~<fer 10 10 18 -4
~<fes 8 2 14 -3 18 5
~<feu 0 7 1 -2 12 -2 15 12 16 -3 18 -3
~<few 7 -2 9 4 11 2
~<fig 3 10 6 -2 7 -2 10 -2 17 7 18 -3
~<fil 7 5 9 -6 17 13 18 -8
~<fin 9 -2 15 2 18 5
~<fir 1 2 2 -2 5 -2 7 -2 10 -2 13 -2 14 2 15 6 18 3
~<fiv 18 6
~<fix 14 -2 18 5
~<fla 3 5 5 -3 7 -4 9 -2 10 3 11 2 14 -5 16 2
~<fli 7 -2 9 3 10 4 12 2 14 5 16 6 18 -10
~<flo 1 -2 2 -2 5 3 7 6 12 2 16 5 17 2 18 -8
~<flu 2 9 9 4 15 3 17 -2 18 -4
~<fob 15 6 18 -2
~<foo 3 2 6 12 9 3 14 -6 16 -2
~<for 5 3 8 -2 10 2 14 -2 18 4
~<fot 18 9
~<fou 5 -2 6 3 7 18 9 3 10 -2 11 -2 13 -2 14 -3 15 -2 16 2 17 -3 18 -6
~<fra 3 2 5 2 12 2 18 -2
~<fre 1 3 9 -2 11 3 13 4 18 3
~<fri 9 2 13 4 14 -3 16 -2 18 5
~<fro 6 2 7 6 8 -2 9 -2 10 -2 14 2 16 2 17 3 18 -2
~<fru 5 -3 14 2 16 3 18 7
~<ful 1 11 6 -2 7 -2 9 2 10 -3 11 -2 12 -2 14 13 15 -2 16 -4 17 7 18 -10
~<fun 0 7 2 4 9 -2 10 16 12 -2 13 2 14 -2 15 -3 16 -2 18 -12
~<fur 9 6 10 -2 14 -6 16 3 17 -2 18 8
~<fus 5 2 6 2 7 -2 8 -4 10 6 13 -3 14 7 16 -4
~<gan 7 -3 9 9 14 -2 16 -2 17 2
~<gar 1 -2 6 3 7 -5 9 2 10 2 14 2 15 -2 16 7 17 -2 18 2
~<gas 0 4 18 4
~<gat 10 5 14 -3 16 7 18 -2
~<gav 6 21 14 -4 16 -4 18 -4
~<geb 6 -2 9 16 10 -2 12 -2 16 -3 18 -4
~<gee 9 -2 12 -2 18 5
~<gef 4 2 6 -6 13 2 16 -2 18 8
~<geh 14 5
~<gek 6 9 14 -3 18 -3
~<gel 0 3 6 2 7 -3 9 -2 14 11 16 3 18 -7
~<gem 14 -2 18 6
~<gen 4 2 5 13 12 -7 14 -2 18 2
~<gep 1 -3 7 7 9 -2 14 -3 15 4 18 2
~<ger 5 -2 6 2 7 -2 10 -2 14 -3 16 6 17 8 18 -3
~<ges 1 -3 6 6 8 -3 9 -2 13 2 14 13 15 -2 18 -5
~<get 2 -2 4 2 5 2 8 2 9 -2 11 2 14 -2 15 -2 16 -2 18 5
~<gew 11 2 14 8 16 3 18 -4
~<giv 2 2 7 -2 9 10 15 2 18 -4
~<gla 4 5 6 -3 8 3 14 -11 16 11 18 -3
~<gle 3 2 18 2
~<glo 1 3 2 -2 5 -2 9 2 12 -6 16 -4 18 12
~<glu 3 -8 8 2 9 -2 10 4 11 6 14 -3 18 9
~<go> 12 6
~<goi 1 3 10 -9 11 20 15 -2 18 -4
~<gon 1 12 8 3 9 -2 14 -2 16 -5
~<goo 8 -2 16 -3 18 9
~<got 2 16 5 2 13 -7 18 -3
~<gov 15 5 18 2
~<gra 4 -2 9 10 11 3 14 -4 16 11 18 -7
~<gre 1 15 6 4 7 -3 10 -2 16 -3 17 -2 18 -4
~<gri 12 6 14 -3 16 8 17 -3 18 -3
~<gro 5 2 6 13 7 -2 10 -2 12 -2 14 -4 16 -2 17 4 18 -4
~<gru 7 -3 9 4 14 3 16 -2 18 2
~<gun 3 -5 17 13
~<gus 7 4 9 -3
~<gut 0 5 1 3 5 2 6 2 9 -2 10 -2 14 7 15 -2 16 -3 18 -5
~<hab 7 2 15 9 18 -2
~<had 3 -2 4 -6 6 3 7 -2 9 2 18 12
~<hal 1 8 2 -3 5 7 9 -2 10 5 15 -2 16 -2 18 -9
~<han 1 5 5 4 7 -2 9 -2 14 -7 16 8 17 -2 18 2
~<hap 5 6 10 -2 12 -2 16 -2 18 9
~<har 8 5 14 13 15 -3 18 -5
~<has 1 4 3 3 5 6 6 6 9 4 10 -2 11 -2 14 -3 15 -2 16 -2 17 -2 18 -7
~<hat 2 6 5 -3 7 -2 9 -2 10 5 11 -2 12 2 13 -2 15 -2 16 2 17 -2
~<hau 1 -2 7 -2 8 11 14 2 17 -2
~<hav 1 5 7 -2 18 7
~<haz 14 20 16 -3 18 -8
~<he> 3 4 4 12 12 3 18 -6
~<hea 0 3 4 -2 5 4 7 -5 9 2 11 8 12 -3 16 -3 18 -2
~<hei 9 -2 11 12 14 -3 16 -2 18 -2
~<hel 1 -3 4 2 18 5
~<her 0 3 2 5 4 4 5 4 7 4 8 2 9 -2 10 -3 13 -4 14 -5 15 -5 17 -3 18 3
~<heu 5 -3 6 4 15 -2 16 3 18 5
~<hi> 7 5
~<hie 5 6 8 3 11 -2 12 -2 14 -4 15 3 16 4
~<hig 6 16 9 -2 11 2 14 -8 16 -5 18 3
~<hil 1 2 5 4 8 3 10 -2 12 -2 17 -2
~<him 5 11 12 -7
~<hin 7 -2 8 12 9 -2 12 2 14 -5 16 2
~<his 0 9 3 5 4 8 7 3 13 -4 17 -3 18 -8
~<hit 0 13 3 9 6 5 7 -2 9 -2 14 -3 17 -3 18 -9
~<hob 13 2
~<hoc 7 13 9 -8 17 2
~<hof 5 -2 9 2 11 -2 14 2 16 -3 17 3 18 -4
~<hol 5 7 6 6 7 -2 9 -2 10 -2 16 -2
~<hom 7 2 14 -2 18 5
~<hop 13 2 18 7
~<hos 7 5 9 7 14 -2 18 -3
~<hot 1 2 7 -2 10 -2 11 8 13 2 17 -2
~<hou 5 12 6 4 9 2 12 -4 14 -4 15 -2 16 2
~<how 2 3 6 -2 15 -2 17 8
~<hug 4 -2 6 6 14 3
~<hum 10 25 14 -4 15 -6 18 -5
~<hun 9 -3 15 -2 16 19 17 4 18 -8
~<hur 4 -4 5 2 9 -2 12 -2 14 5 18 7
~<hus 3 -6 4 2 18 8
~<ich 10 -2 16 -2 18 11
~<id> 6 -4 12 2 16 4 18 6
~<if> 1 4 18 -4
~<ihr 13 2 14 -3 18 5
~<im> 2 3 5 -3 10 2 16 2
~<imm 9 -2 10 13 13 -2 14 -7 15 -2 16 -3 18 10
~<in> 7 4 12 -2 14 -2 17 2
~<inf 9 -2 12 2 18 4
~<inj 4 4 9 -2 18 4
~<ins 1 -3 2 -2 8 10 10 5 14 -2 16 -4 18 -3
~<int 1 -4 2 -2 3 9 8 5 9 -2 10 3 14 -5 15 3 16 2 18 -5
~<is> 7 3 9 -2 14 3 16 -2 18 -6
~<ist 7 -2 8 -2 10 4 14 9 15 2 16 -3 17 -2 18 -4
~<it> 6 3 10 -3 11 -2 17 -3 18 7
~<its 1 7 5 -3 6 5 7 6 8 9 9 -3 10 -2 11 3 14 -6 15 -2 16 -2 17 -2 18 -7
~<ja> 5 4 18 5
~<jah 1 -3 7 -4 12 -2 14 10 15 5 16 -2 18 5
~<jed 7 -3 8 18 9 3 16 -2 18 -7
~<jem 5 -3 7 -2 8 -2 10 -2 12 2 16 2 18 10
~<jet 2 2 6 -3 14 4
~<joi 6 4 16 2
~<jus 6 9 8 6 14 -5 15 -4 16 -2 17 3 18 -2
~<kab 2 4 5 3 10 -4 16 6 18 -2
~<kam 6 3 14 -2 15 7 18 -3
~<kan 5 -3 7 5 8 2 9 5 10 -2 16 -3 17 3
~<kap 6 -2 8 -4 9 3 14 7 15 -2 18 4
~<kee 1 -2 5 -3 9 -2 10 -8 11 15 14 -3 15 10 17 -2 18 -2
~<kei 1 -2 6 -2 7 -2 9 9 10 10 11 7 12 -2 13 3 14 -3 15 -2 17 2 18 -11
~<kel 0 3 4 -2 7 6 9 -4 10 5 11 -2 14 -3 16 4
~<ken 8 -2 14 2 18 6
~<key 8 7 14 -3 15 3 17 -2 18 3
~<kid 6 4 7 -6 16 -2 17 7
~<kil 4 2 17 3 18 -2
~<kin 6 -2 16 -2 18 8
~<kit 3 -2 7 2 14 -2 18 11
~<kla 5 -7 7 2 9 -3 10 -2 12 7 14 3 18 3
~<kle 14 14 18 -7
~<kli 2 3 5 14 14 -6 15 6 18 -5
~<klo 9 28 10 -2 14 -4 18 -10
~<kna 14 5 17 5 18 -4
~<kni 1 7 2 14 3 3 6 -2 8 -2 9 -2 14 -4 15 5 16 -2 17 -3 18 -8
~<kno 0 3 8 -4 9 3 15 -2 18 5
~<kom 4 -2 5 4 7 5 8 4 10 -2 12 3 14 -4 15 -2 18 -3
~<kon 18 3
~<kop 4 2
~<kuc 1 2 6 2 7 4 9 -2 16 -3 18 2
~<kuh 13 12 18 -3
~<kun 12 -3 14 2 16 6 18 3
~<kur 9 -2 10 8
~<lam 2 8 10 14 12 -4 14 -2 18 -4
~<lan 10 2 14 -2 16 -3 18 6
~<lar 6 -2 7 -3 9 8 14 2 15 2 18 -3
~<las 5 -2 7 -3 11 4 12 3 16 -2 18 4
~<lat 5 2 8 3 9 -4 11 2 14 -5 15 -3 16 -2 17 5 18 7
~<lau 13 5 14 -2 16 3 18 -2
~<lea 9 10 10 -2 15 -2 18 -7
~<leb 14 -3 16 -2 18 7
~<lee 1 2 12 4 16 3 18 -3
~<lef 1 -9 2 3 3 -3 5 -2 8 -2 10 3 11 2 12 -4 13 -2 14 -5 15 5 16 9 17 -2 18 8
~<lei 0 2 4 2 6 -3 10 8 14 5 15 -2 16 -2
~<let 1 -5 5 9 9 -2 10 -2 14 9 16 -2
~<leu 1 2 5 2 9 -2 10 4 14 -2
~<lev 7 7 9 5 14 7 15 -2 18 -8
~<lic 10 4
~<lie 10 -3 12 3 16 15 17 -2 18 -3
~<lif 5 2 10 -3 12 16 16 2 17 -2 18 -5
~<lig 1 -5 2 -2 9 -2 10 6 11 11 12 5 13 3 14 3 16 -3 18 -7
~<lik 6 -3 9 -2 18 7
~<lim 6 3 14 -2
~<lin 2 23 3 2 10 -4 14 -3 16 -2 18 -3
~<lit 12 3 13 2
~<liv 2 2 12 3
~<lob 6 -4 14 5
~<loc 5 4 6 -2 7 -3 8 3 9 -2 10 -2 11 -2 14 10 15 12 16 -2 18 -8
~<lon 6 2 18 5
~<loo 2 -3 6 -2 10 3 14 2 16 -2 18 6
~<los 6 -2 9 -3 10 3 14 15 15 9 16 -3 18 -9
~<lot 14 -5 16 3 17 4 18 3
~<lou 8 -4 10 2 13 4 14 -2 17 13 18 -5
~<lov 14 -2 18 8
~<luf 1 2 11 2
~<lyi 4 9 10 -2 14 -5 16 8 18 -4
~<mac 0 -2 2 3 13 14 14 -2 16 -2 17 -2 18 -3
~<mah 13 2 15 3
~<mai 0 3 7 21 8 3 14 -4 16 -3 17 -2 18 -8
~<mak 0 3 9 -2 12 4 13 -2 15 4
~<mal 11 2
~<man 1 4 3 2 6 -2 7 8 10 3 12 -2 13 -2 14 -2 15 -2 17 -2 18 -4
~<mar 9 -2 14 5 18 2
~<mat 7 2 8 -4 10 -2 14 19 15 -2 16 4 18 -6
~<may 1 -12 6 2 18 15
~<me> 6 4 13 -2 15 -2 16 2 18 2
~<mee 12 -3 16 6 18 4
~<meh 6 3 7 10 9 -2 14 -2 16 -2 18 2
~<mei 3 4 5 2 8 2 9 -2 12 4 14 -5 16 -2 17 2 18 2
~<men 3 16 4 -4 14 -2 16 -2 17 -2
~<mes 3 2 16 2 18 -2
~<met 0 6 2 -2 5 6 9 5 12 -9 14 -2 15 4 16 -4 18 4
~<mic 3 8 5 5 9 -3 11 -2 12 -2 14 -6 15 10 17 -2 18 -6
~<min 5 7 7 3 9 -3 12 -3 15 2 18 -2
~<mir 0 2 2 8 5 -2 9 -3 10 -2 12 2 13 -5 14 -2 15 -2 16 -2 18 8
~<mis 6 6 9 9 10 -2 15 -2 16 -2
~<mit 0 -2 5 -4 7 -2 8 4 9 -2 11 -2 17 2 18 11
~<mob 5 -2 7 -4 9 -2 14 -2 15 -2 17 15 18 4
~<moc 12 -3 14 2 16 6 18 3
~<mon 5 -3 7 -2 12 7 14 -2 16 3 17 -3 18 8
~<mor 9 3 14 2 16 -3 18 4
~<mos 14 20 18 -11
~<mot 11 3 12 2
~<mov 5 3 17 2 18 3
~<muc 2 5 15 -2 16 -2 18 4
~<muh 0 2 13 2 14 -2 18 4
~<mul 1 6 7 -2 16 3 18 -2
~<mus 0 -2 5 -2 6 2 9 4 10 -2 12 3 13 2 14 11 15 -2 17 8 18 -16
~<mut 12 7 16 -2 18 -2
~<my> 0 2 4 4 5 2 7 -2 9 -3 10 -2 14 -3 15 -2 17 -2 18 6
~<nac 0 3 3 -2 7 -2 9 4 14 2 17 12 18 -7
~<nas 7 -2 9 2 14 7 18 -2
~<nea 4 -5 6 2 14 3 16 2 17 2 18 5
~<neb 5 -3 17 7
~<nee 2 -2 5 -2 7 -3 9 7 10 2 14 7 16 3 18 -8
~<nei 1 -5 5 -4 6 -3 14 -3 17 9 18 7
~<neu 7 -2 9 3 11 -2 14 -3 16 -3 18 14
~<nev 14 8 15 2 18 -4
~<new 5 -4 6 -2 9 2 11 -2 12 -6 14 9 15 8 16 -4 17 -2 18 7
~<nex 1 2 5 -2 7 5 10 -2 14 -4 16 4 18 2
~<nic 1 2 11 4 13 2 15 -2
~<nie 5 -2 9 -2 10 2 12 2 14 2 18 5
~<nig 1 -5 5 -2 7 -2 9 4 10 12 11 -2 14 -6 15 -5 16 -3 17 24 18 -11
~<nin 9 3
~<no> 7 3 8 3 9 8 11 11 12 -2 14 -5 15 -4 16 -2 17 -3 18 -5
~<nob 7 3 18 2
~<noc 1 4 5 -3 6 2 7 -3 9 -2 10 6 11 -2 15 -2 17 -2 18 4
~<noi 12 6 18 -3
~<not 1 3 4 8 5 -3 9 -2 14 -2 18 3
~<now 3 16 7 -4 8 -2 9 3 10 2 14 -2 16 -2 18 -3
~<num 10 2 14 -3 18 9
~<nur 6 6 7 -2 10 -2 11 2 14 8 16 -2 17 3 18 -5
~<obe 6 3
~<obw 15 3
~<of> 1 4 7 -6 9 3 10 -2 16 4 18 2
~<off 0 3 2 6 5 -2 7 2 8 8 9 -2 13 -3 14 -3 15 -2 16 -3
~<oft 9 7 16 -4
~<ohn 8 19 9 -2 13 3 14 -2 15 -2 16 -2 18 -7
~<oka 6 3 18 3
~<old 1 7 5 8 12 -5 14 -4 16 8 18 -7
~<on> 7 -2 13 -2 14 -2 18 6
~<one 3 12 6 4 7 2 8 10 9 2 11 -2 12 -2 14 -7 15 -2 16 -2 17 -3 18 -8
~<onl 5 -3 7 -4 8 2 9 -2 10 2 11 10 12 3 14 -2
~<onw 7 2 14 -2
~<ope 5 -2 8 7 9 -2 14 5 15 -2 16 -4
~<opp 15 2 18 5
~<or> 0 -3 3 -9 8 6 15 -3 18 14
~<ora 1 16 2 -2 14 -2 16 -4 18 -3
~<oth 7 9 9 -2 12 -2 14 -3 17 2
~<our 3 3 5 -3 6 -4 9 2 10 2 12 -5 15 2 18 8
~<out 0 2 1 2 5 5 6 3 10 -2 11 3 12 2 14 -5 15 9 16 -2 17 -2 18 -9
~<ove 1 2 2 6 5 -2 6 8 7 2 9 -4 10 -2 11 -2 13 2 16 3 18 -7
~<pai 3 -2 14 10 16 -2
~<pak 12 2 16 -3 18 6
~<pan 1 19 6 6 14 -5 18 -9
~<pap 16 11 18 -6
~<par 6 -2 9 -2 10 5 11 -2 14 2 15 5 16 -2 17 -3 18 6
~<pas 18 5
~<pat 2 6 4 -3 6 -2 10 -2 14 3 16 3
~<pav 14 13 16 2 18 -7
~<pay 6 -3 7 -4 14 -2 16 4 18 9
~<peo 5 -2 7 5 10 -2 12 2 15 -2 16 2
~<per 4 2 9 2 14 3
~<pfu 7 -2 9 5
~<pho 8 -2 9 -2 11 4 14 -3 15 -2 16 2 18 8
~<pie 6 3 13 5
~<pil 1 -2 10 -9 11 22 14 -3 16 4 18 -8
~<pip 0 6 7 4 9 5 17 -2 18 -4
~<pit 10 18 14 -2 15 -2 18 -5
~<pla 6 -5 9 -3 10 -2 15 -2 16 6 18 9
~<ple 4 -3 8 -2 9 2 12 -2 16 3 18 6
~<plu 5 -2 10 8 18 2
~<pol 2 5 13 -2 14 2 16 -3 18 3
~<pop 6 8 18 -2
~<pos 11 5 14 2 16 2
~<pow 2 25 9 -2 14 -4 16 -2 18 -7
~<pra 6 8 7 -2 9 -2 10 -2 12 2 14 -3 15 6 18 3
~<pre 1 -2 5 6 9 3 12 -4 16 -2
~<pri 12 -2 14 -2 18 8
~<pro 2 13 5 -3 8 -4 12 4 13 -7 14 3 18 3
~<pub 18 5
~<pud 7 -2 14 -2 16 14 18 -4
~<pus 8 26 14 -5 15 -4 18 -7
~<put 4 -2 6 2 12 6 14 3 16 -2
~<qua 1 3 5 6 12 -4
~<que 9 2 11 3 14 2 18 -4
~<qui 12 5 14 5 18 -3
~<rad 7 2 11 12 18 -5
~<rai 4 -2 6 9 7 -2 9 5 10 -2 12 -2 14 13 15 -2 16 -2 18 -8
~<ran 18 3
~<rat 7 -2 9 3 16 9 18 -4
~<rau 1 5 5 2 12 -2 15 5
~<rea 5 9 11 2 16 -2 17 -2 18 -2
~<rec 9 3 14 -2 15 2 17 -2 18 5
~<reg 0 2 6 4 7 -4 9 11 16 -3 18 -2
~<rei 6 13 14 -5
~<rem 14 2 18 5
~<rep 2 -2 9 5 11 -2 12 2 14 3 16 -2 18 3
~<res 4 9 5 -3 9 -2 14 -3 16 3 17 -2
~<ric 7 -4 8 2 9 4 12 2 16 -5 18 6
~<rie 0 6 18 -3
~<rig 3 16 8 -3 10 -2 14 -2 15 -2 16 -4 17 -2 18 3
~<rin 9 3 15 -4 16 -4 18 10
~<ris 7 8 9 -8 14 10 18 -4
~<roa 0 3 2 5 4 4 6 3 9 2 10 -2 14 3 16 -3 18 -8
~<roh 9 9 18 2
~<rol 9 2 14 3 18 4
~<roo 3 -2 6 -3 10 -2 14 12 16 2 17 -2 18 2
~<rot 6 -4 15 8 16 5 18 -2
~<rub 6 -4 16 14 18 -3
~<run 6 4 9 -2 14 -2 17 3
~<rus 14 10 18 -3
~<saf 17 2 18 4
~<sai 12 5 18 2
~<sam 10 2 13 2 14 -2 18 4
~<sat 10 -2 18 6
~<saw 4 -6 17 3 18 5
~<say 3 2 7 5 9 2 18 -4
~<sch 3 -2 5 -2 8 5 14 7 16 -2 17 3 18 -2
~<sco 16 -3 18 8
~<scr 4 6 5 4 6 6 12 8 14 -3 16 -4 18 -11
~<sec 6 4 14 -2
~<see 1 3 2 6 5 -2 7 9 9 -3 10 -4 11 3 14 -4 15 -2 16 -3 18 7
~<seh 1 2 6 -6 9 -2 16 -2 18 15
~<sei 9 4 11 -2 12 3 15 2 16 5 17 -2 18 -3
~<sen 0 4 18 3
~<sep 8 2 11 2 14 -2 16 -2 18 4
~<ser 12 4
~<sev 14 2
~<sew 7 4 9 13 14 -2 16 -2 18 -5
~<she 1 5 4 8 14 -2 15 13 17 -6 18 -9
~<sho 1 -2 4 -2 5 -2 6 -2 7 6 9 4 10 -3 14 -3 15 -3 16 -4 17 8
~<shu 5 10 15 -2 17 9 18 -9
~<sic 0 4 6 4 9 4 16 -3 18 -6
~<sid 5 2 7 -7 9 12 14 3 16 -2 18 -3
~<sie 0 5 1 9 4 2 9 -2 12 -2 14 -2 16 -3 17 -3 18 -4
~<sig 4 -3 6 5 9 -2 14 4 16 4
~<sin 5 -2 9 4
~<sit 8 2 18 5
~<six 5 -5 12 4 17 2 18 4
~<sla 5 2 6 15 9 -2 10 -2 14 4 15 -2 16 -3 17 5 18 -9
~<sle 17 -5 18 6
~<sli 4 8 9 -4 14 6 16 2 18 -5
~<slo 10 2 12 3 18 2
~<sma 1 -2 6 -2 8 3 14 6 16 -2 17 -2 18 2
~<sme 0 5 13 2 16 6 18 -5
~<smo 1 -3 14 -2 15 9 16 6 18 3
~<so> 8 -3 10 -2 11 3 14 2 15 -2 17 4 18 4
~<soa 7 4 9 -3
~<soc 1 -2 10 10 18 -2
~<sol 1 2 9 -2 10 3 14 -2 15 -2 17 2 18 6
~<som 3 2 5 -2 7 -2 10 -2 14 -2 15 3 16 5 17 3
~<son 3 -4 5 2 6 -5 12 -2 14 -2 17 10 18 5
~<soo 11 4 16 2 18 3
~<sor 1 2 16 -2 18 3
~<sou 1 2 12 2 15 -2 18 3
~<spa 2 2 18 5
~<spe 14 -2 15 8 16 5 18 -4
~<spi 0 5 5 -6 10 -2 14 -2 16 19 18 -9
~<spl 6 9 7 -7 9 7 14 -2 18 -2
~<spr 6 -2 7 -4 9 10 13 2 15 4 16 -2 18 -4
~<spu 7 2 9 5 13 3 14 -2 18 -3
~<sta 1 2 3 2 4 -2 6 4 7 -2 13 2 14 -3 15 -2
~<ste 1 2 16 2 18 2
~<sti 1 8 7 -2 10 -2 14 -2 16 5 17 -2
~<sto 1 5 2 -2 7 7 9 -2 10 9 12 2 13 6 14 -3 16 -4 18 -12
~<str 3 3 8 9 14 -4 16 2 18 -4
~<stu 4 3 5 2 6 3 10 -2 12 -2 14 2 15 -2 17 3
~<sup 0 -2 7 -4 9 3 18 7
~<sur 1 9 14 -2 18 -5
~<swe 0 9 4 11 16 -2 18 -7
~<tab 4 2 7 -2 9 6 15 3 18 -4
~<tag 0 7 10 2 16 10 18 -9
~<tak 1 4 7 -2 9 3 10 -4 11 -2 12 -2 13 8 14 7 15 -2 16 -4 17 -2
~<tap 2 3 7 -2 9 12 13 -2 18 -4
~<tas 5 -2 7 -4 9 17 12 -5 16 -3 18 4
~<tax 15 5 18 2
~<tea 14 -2 17 4 18 2
~<tel 1 -2 2 -2 4 -3 10 3 18 7
~<ten 7 -2
~<ter 1 -9 6 -4 11 4 14 3 15 -2 18 15
~<tes 15 7 17 -2 18 2
~<tha 1 -2 7 4 14 -2 18 9
~<thi 4 2 5 5 14 -5 15 -2 16 -2 18 5
~<tho 0 6 13 -2
~<thr 4 5 7 7 9 -4 12 -2 14 -3 16 5 17 -2 18 2
~<tie 6 -3 7 12 9 -2 14 -2 16 4 18 -5
~<til 6 -8 14 16 18 -4
~<tim 6 2 7 -2 16 -2 17 -2 18 11
~<tis 18 2
~<to> 5 -2 10 -2 18 8
~<toc 3 3 15 3
~<tod 5 18 6 3 14 -4 16 -2 18 -6
~<toi 9 10 18 -4
~<tol 7 4 9 2
~<tom 8 5 12 4 15 -3
~<ton 7 -2 16 8 18 -2
~<too 5 -2 7 7 11 2 14 -3 16 -2 17 -2 18 2
~<top 1 3 6 -4 14 3
~<tow 6 2 7 4
~<toy 4 -2 6 -7 15 2 18 8
~<tra 7 -2 9 3 10 12 14 -3 15 -4 16 3 18 -3
~<tre 1 5 6 3 9 -2 10 -3 14 5 16 5 17 -2 18 -3
~<tri 0 8 2 -2 3 9 9 -2 10 5 13 -4 14 13 15 -2 17 -2 18 -16
~<tro 11 3 13 4 18 -2
~<try 3 10 8 -4 15 9 16 -2 18 -5
~<tur 3 5 7 4 9 -3 16 -3 17 2 18 -3
~<twi 5 -3 12 5 18 3
~<two 3 14 6 -3 12 -2 14 4 16 -2 17 -2 18 -2
~<ube 6 4 14 -2 16 3
~<uhr 1 -2 10 3 16 -2 18 4
~<um> 1 3 6 8 11 -2 16 -3 17 -2 18 2
~<umb 4 2 5 -2 12 14 16 -2 18 -9
~<umg 14 13 16 -3 18 -4
~<umz 5 -7 7 -2 12 7 18 4
~<und 1 2 2 4 6 4 7 3 9 -2 10 -2 14 -4 15 -2 16 3 18 -5
~<unl 15 16 18 -10
~<unr 4 2 13 4 18 3
~<uns 6 4 7 7 12 -2 14 -5
~<unt 1 3 2 -3 7 2 8 10 14 -3 15 -3 16 -2 17 3
~<up> 1 19 4 3 6 3 7 14 9 -6 10 -2 11 -2 12 3 13 4 14 -7 15 -2 16 -6 17 -2 18 -12
~<ups 3 4 17 14 18 -8
~<urg 5 -3 12 2 18 6
~<url 10 2 18 3
~<us> 4 -2 5 7 6 3 8 -2 10 -2 11 -2 14 -2 15 -3 17 5 18 -2
~<use 5 -4 10 8 12 -7 13 -3 18 10
~<val 7 3 9 2 14 -2
~<ver 2 6 7 -3 10 2 11 -2 12 -2 14 -2 17 -3 18 6
~<vie 5 -2 7 -7 12 3 14 -3 18 15
~<vol 1 -2 7 2 9 -2 16 8 17 13 18 -12
~<vom 1 -3 6 11 7 -4 9 -2 10 8 14 -3 18 3
~<von 4 4 6 3 9 -2 14 -2 17 3
~<vor 1 6 6 5 7 -3 15 -2 16 4 18 -2
~<wac 6 -4 9 13 14 3 16 4 18 -6
~<wai 9 -2 10 2 15 2 18 5
~<wak 8 -2 17 13 18 -4
~<wal 6 -2 8 10 9 -2 14 5 16 6 17 -2 18 -7
~<wan 5 -2 6 5 7 4 9 -2 10 -2 14 2 15 2 16 -3
~<war 1 2 9 -4 10 2 11 8 15 -2 16 -3 18 4
~<was 9 7 10 -2 14 -3 15 -2 16 3
~<wat 7 7 9 14 10 -2 11 4 14 -3 16 -3 17 2 18 -10
~<way 0 2 1 -3 6 13 10 -2 14 -2 15 -2 16 -3 18 2
~<we> 1 -2 3 -2 7 3 9 2 12 -3 17 -2 18 8
~<wea 9 -2 11 7 14 -2 18 6
~<web 7 2 9 -2 12 2 14 -2 18 5
~<wed 14 5 18 2
~<wee 9 3 14 -2 16 3 17 3 18 2
~<weg 1 -3 14 -4 16 -2 17 7 18 10
~<wei 1 2 9 3 16 -2 18 6
~<wel 9 -3 11 2 14 -2 16 -2 18 9
~<wen 1 11 2 6 10 -3 12 -2 14 -2 15 -2 16 2 17 -2 18 -2
~<wer 1 -3 4 -2 7 -2 8 -2 9 7 13 -2 14 6 16 -2 17 5
~<wet 7 -2 9 -3 14 16
~<wha 14 5 18 5
~<whe 1 -2 4 -3 5 -2 7 -2 9 3 10 6 11 -2 12 5 13 -3 15 6 16 -3
~<whi 1 2 3 2 9 -3 10 10
~<who 14 -2 18 9
~<why 9 2 14 3 18 3
~<wie 0 14 2 -2 9 -3 13 -5 14 -4 15 -2 16 10 18 -4
~<wil 9 3 11 2 15 -2 18 2
~<win 1 -2 6 5 14 7 18 -4
~<wir 5 -2 7 2 11 -2 12 2 16 -2 18 4
~<wit 0 -2 5 -2 7 -2 9 -2 12 3 17 7 18 6
~<wla 15 2 18 5
~<wo> 0 -2 15 4 18 2
~<woc 0 2 7 -2 9 7 12 2 18 -2
~<woh 0 3 8 3 11 7 14 -5 16 -3 18 -2
~<wol 10 3 16 2
~<wom 4 2
~<won 8 -2 11 2 13 4 14 10 16 -3 18 -5
~<wor 5 -3 7 -3 9 3 10 3 13 2 17 -4 18 8
~<wou 4 -2 7 -2 12 3 16 -2 18 7
~<wur 1 -3 3 2 8 5 9 -3 14 5 15 -3 16 7 17 -2
~<yar 2 7 7 18 10 -4 11 -2 14 -4 15 -2 16 -3 17 8 18 -11
~<yea 7 -4 14 4 15 3 16 -2 18 2
~<yel 0 13 9 -2 18 -2
~<yes 14 -2 18 4
~<yet 18 3
~<you 1 -2 2 4 7 -3 9 -2 10 -2 14 -4 15 2 18 12
~<zah 0 3 1 -5 7 -3 8 -2 14 -4 18 17
~<zau 7 -3 9 3 14 7
~<zeh 7 5 12 -2 15 7 18 -2
~<zei 5 -3 8 2 11 4 12 2 13 3 14 -4 18 2
~<zie 0 2 6 14 9 -3 13 2 14 -4 16 2 18 -7
~<zis 0 4
~<zu> 10 5 14 2 18 3
~<zum 6 2 9 -2 14 -2 18 9
~<zur 9 -2 10 2 14 -3 16 3 17 2 18 3
~<zus 4 2 5 3 7 -2 9 2 16 -2 17 -2 18 6
~<zwe 5 7 7 -5 10 2 14 4 18 -4
~<zwi 5 7 14 -2 15 2 16 -3 18 3
~<ава 6 -5 9 13 11 -2 14 7 16 -2 18 -6
~<авт 4 -3 5 -3 13 -2 14 2 18 10
~<але 7 -2 9 2 11 4 18 -2
~<асф 6 -2 14 7
~<баб 12 6 18 -2
~<баг 7 -4 16 3 18 6
~<бал 4 9 8 -3 14 2 16 3 18 -3
~<бат 1 -2 10 2 11 6 15 2 17 -3
~<бач 9 3 11 -2 16 8
~<без 8 4 9 7 14 -2
~<бет 6 -2 14 4 18 2
~<бои 9 -2 11 6
~<бок 1 4 14 -2 16 -2 18 5
~<буд 7 -3 9 2 11 -2 15 2 18 5
~<бул 14 -2 15 4 18 5
~<бур 6 4
~<бє> 7 19 9 -6 14 -2 18 -6
~<бєт 2 19 13 -8 18 -3
~<біл 0 2 3 2 5 -2 8 -2 10 4 12 -4 14 6 16 -2 18 2
~<ваз 3 -9 14 2 17 -3 18 11
~<вал 1 5 16 -2
~<ван 7 -2 9 4 12 6 14 5 18 -7
~<вас 16 -2 18 7
~<ваш 6 6 18 2
~<вдо 14 -4 15 10 16 -2 18 5
~<вдя 10 3 18 2
~<вел 0 2 5 2 15 6 16 -2
~<вес 7 -5 9 6 11 -2 14 -2 17 10 18 -2
~<веч 10 4 14 -2 18 3
~<вже 5 6 7 2 9 -2 11 8 13 -2 14 -4 15 -2
~<вжи 6 5 16 -4 18 6
~<виб 1 3 5 3 8 3 10 12 13 -2 14 -2 18 -8
~<вив 1 -4 11 -2 16 20 18 -8
~<вии 5 2 18 2
~<вик 12 6 13 2
~<вим 7 -2 9 2 10 10 12 5 14 -3 18 -4
~<вин 13 2
~<вип 4 20 5 4 6 -2 9 2 14 -6 16 -2 18 -7
~<вир 16 3
~<вис 5 15 6 2 7 -2 9 2 14 -2 16 -2 18 -7
~<вит 5 9 12 -4 13 8 18 -5
~<вих 10 3 14 -2 15 -2 17 10 18 -2
~<вкл 14 11 18 -5
~<вми 9 -2 10 4 11 5 13 2 18 -2
~<вно 17 9 18 -5
~<вог 1 4 13 -2 14 -2 15 16 18 -9
~<вод 7 3 9 17 14 -2 18 -7
~<вон 3 4 4 5 16 -2 17 -4
~<вос 6 2 16 2 18 3
~<впа 6 3
~<все 1 18 5 -4 6 2 9 6 10 -3 11 -2 12 2 14 -4 15 -2 16 -3 17 -2 18 -3
~<вст 0 -2 6 -2 7 13 14 2 18 -5
~<всь 9 4 11 -2 18 5
~<всі 1 2 14 -2 18 3
~<вхо 6 3 8 -2 10 2 14 -4 15 2 18 5
~<вхі 8 2 14 5 18 -2
~<від 0 5 1 -2 2 3 7 3 11 -3 14 3 17 -2
~<віз 12 2 14 -2 18 8
~<вік 1 2 4 8 14 2 16 -2 17 2 18 -3
~<він 4 13 5 12 12 -6 16 -2 18 -7
~<віт 6 2 8 3 12 2 14 -2 18 3
~<газ 0 8 6 -2 11 -3 18 3
~<гар 1 6 3 -2 9 6 10 -2 11 8 14 -3 16 -2 18 -3
~<год 5 23 12 -6 14 -2 18 -5
~<гол 6 11 14 -2 17 2 18 -5
~<гор 1 5 3 -4 9 4 13 3 16 -2 17 -2
~<гра 17 5 18 -4
~<грі 11 2 13 4 18 -3
~<гуд 9 15 12 2 13 3 14 -2 18 -7
~<гул 10 2 14 -2 16 2 18 2
~<гіл 6 8 14 -6 16 3
~<дад 7 -4 9 14 11 -4 18 -2
~<дат 1 -3 9 3 15 4
~<дах 6 12 7 4 9 -2 14 -4 16 -2
~<две 5 2 8 5 10 -2 14 3 15 9 16 -2 17 2 18 -7
~<дво 1 -3 2 -2 3 2 5 -2 7 10 9 -3 11 -2 12 -2 13 -2 14 7 15 11 16 8 17 -2 18 -15
~<де> 1 -10 2 -2 7 -2 18 17
~<дев 6 8 12 6 18 -4
~<ден 5 4 7 3 9 -2 14 -3 17 9 18 -5
~<дер 5 2 6 2 14 6 16 -10 18 6
~<дес 9 3 18 3
~<дзв 15 10
~<дим 1 2 15 3 16 3
~<дис 9 10 11 -2 12 4 18 -3
~<дит 0 5 4 5 6 -2 18 -3
~<дих 0 3 1 7 4 4 9 2 16 -4 18 -3
~<дня 18 4
~<до> 9 -2 10 2 14 -2 15 -2 18 6
~<доб 1 2 5 3 7 4 9 -2 14 -2 15 -2 18 5
~<дов 6 3 18 7
~<дог 14 3 16 2
~<дод 9 -2 16 2 18 8
~<док 15 3 18 4
~<дом 2 -4 9 8 15 11 18 -6
~<дон 6 2 16 2 18 3
~<доп 12 -2 14 -2 17 -2 18 7
~<дор 6 -3 10 -2 14 18 15 -2 16 14 18 -14
~<дос 1 -2 16 2 18 5
~<дощ 6 -2 7 23 14 -4 16 -2 18 -6
~<дро 2 2
~<дру 3 3 14 2 17 -3 18 3
~<дуж 7 -5 9 -3 11 4 16 2 17 4 18 3
~<душ 9 24 14 -5 18 -8
~<дяк 1 5 3 -2 5 -2 10 -2 14 -5 15 -2 17 -2 18 13
~<діт 6 4 11 2 16 -8 17 3 18 4
~<еле 9 -2 10 13 13 2 18 -6
~<жек 1 2 11 2 18 2
~<жив 18 4
~<жін 4 3
~<за> 9 -4 17 -2 18 11
~<заб 5 -2 12 -10 16 -2 18 13
~<зав 1 -2 2 -3 6 8 9 -2 10 5 11 -2 14 3 15 -2 16 -3 17 -2 18 3
~<заг 0 2 1 3 13 -2 15 9 18 -7
~<заз 10 3 18 2
~<зак 2 3 8 -2 9 2 18 3
~<зал 2 3 6 10 7 -2 10 -2 14 -4 16 2 18 -2
~<зам 5 2 8 9 10 2 14 -6 15 5 16 -2 18 -6
~<зап 2 -2 5 -3 10 3 12 7 16 6 17 -2 18 -5
~<зас 5 7 7 -8 9 8 14 9 18 -7
~<зат 14 7
~<зах 5 7 6 3 10 2 14 -3 16 -3
~<зач 9 2 14 10 15 -2
~<зая 18 4
~<заі 14 11 15 8 18 -7
~<зби 7 10 14 -2 18 -3
~<збо 14 -2 15 2 18 8
~<зве 9 -2 14 -2 16 -3 17 11
~<зви 2 2
~<зем 2 7 7 27 9 -2 10 -2 14 -3 15 -2 16 -2 17 -2 18 -12
~<зла 9 2 10 2 13 3 14 6 18 -4
~<зли 9 4 13 5 16 -3
~<змо 14 3 18 7
~<змі 2 4 5 -2 9 5 10 -2 14 -5 15 20 17 -2 18 -9
~<зна 1 2 7 5 9 -2 10 -2 14 7 16 -2
~<зно 5 -2 12 2 14 4 18 5
~<зну 13 2
~<зро 0 -2 16 -2 18 15
~<зуп 3 3 4 3 12 2 18 -2
~<зі> 7 11 9 2 10 -2 14 -4 18 -3
~<зір 6 3 7 4 8 5 9 -4 14 -4
~<иде 7 8 14 -2
~<ишл 18 5
~<каб 1 -2 2 5 5 13 10 9 12 -4 14 -2 16 -4 18 -7
~<кал 7 -2 9 17 14 -2 18 -7
~<кан 9 6 16 -2
~<кап 2 2 9 2
~<ква 0 5 8 8 9 -3 10 -2 11 -3 14 3
~<клу 1 2 14 11 18 -7
~<клю 8 3 15 17 18 -9
~<кни 15 2 18 4
~<кож 10 2 14 -2 16 2 18 2
~<кол 2 3 4 -2 7 -5 9 8 10 2 11 -2 13 -2 16 -2 18 4
~<ком 7 5
~<кон 1 -5 2 -2 7 -2 12 3 13 6 16 6 17 3 18 -2
~<кор 1 19 9 -3 10 7 14 -3 16 -2 18 -9
~<кот 0 16 11 6 18 -9
~<кра 7 2 9 5 14 6 18 -5
~<кри 3 3 4 2 5 4 9 -2 12 -2 15 -2 17 10 18 -5
~<кро 4 6 18 -2
~<куп 6 -3 16 7
~<кух 6 -2 7 2 14 2 15 2
~<кіл 14 2
~<кім 7 16 9 -2 14 -3 18 -4
~<кіо 14 -5 18 6
~<лам 10 18 12 -2 14 -2 18 -6
~<лед 1 -5 6 11 11 2 13 6 14 -2 18 -5
~<леж 2 6 14 3
~<лет 14 11 18 -5
~<лис 1 -3 6 12 14 -3 16 8 18 -8
~<ллє 7 -3 9 4
~<люд 3 3 6 2 9 6 11 -2 12 4 18 -5
~<літ 18 3
~<ліф 5 12 9 -2 11 -2 12 18 14 -3 15 -2 16 -3 17 -2 18 -9
~<ліх 10 8 18 -2
~<ліч 18 4
~<маб 14 -2 16 10 18 -3
~<маи 6 -2 16 -2 18 12
~<мал 5 10 9 11 11 -2 14 -2 18 -8
~<мам 12 2
~<маш 1 2 2 13 9 -4 13 3 14 -2 15 -2 17 4 18 -5
~<мен 3 4
~<мер 5 4 7 2 11 9 12 4 14 -4 15 -2 17 -2 18 -5
~<меш 1 2 9 -2 16 -2 18 8
~<ми> 0 2 4 -2 5 12 10 2 12 -3 14 -3
~<мии 7 4
~<мин 6 2 9 3 18 2
~<моб 9 2 14 -2 18 5
~<мов 14 4 18 3
~<мож 4 -3 6 6 9 3 12 3 14 -4 16 -3 18 2
~<моя 14 5 16 -2 18 2
~<моє 13 2 18 7
~<мы> 1 2 4 -2 7 3 17 2 18 3
~<мяч 6 -4 18 9
~<між 5 19 8 -3 9 -2 14 6 18 -6
~<міс 7 -4 9 13 11 -3 12 -2 16 -2
~<на> 1 2 5 -2 6 3 11 -2 12 2 15 3 18 -3
~<нав 16 6
~<над 4 2 6 5 9 5 10 -2 14 -4
~<нам 0 14 7 -2 8 3 9 3 11 -7 13 2 14 -4
~<нап 4 2 5 -2 10 10 14 -2 18 -4
~<нар 7 -4 9 -4 11 6 14 3 18 3
~<нас 5 6 7 2 9 5 10 -2 11 3 12 -2 14 -2 16 -2 18 -6
~<нах 6 4 14 -2
~<наш 18 3
~<не> 2 -2 4 2 10 2 12 3 13 3 14 2 17 -2 18 -8
~<нед 12 6 16 8 18 -5
~<нез 14 -5 18 6
~<нем 1 2 5 -2 7 -5 9 13 10 2 11 6 14 -2 15 -2 18 -3
~<нео 1 2 11 2 18 2
~<нет 1 2 4 -2 5 -2 7 2 9 6 10 -2 12 4 14 -2 16 -2 17 2 18 -3
~<нов 10 -2 11 -2 12 -2 14 2 16 -2 18 9
~<ні> 1 3 5 -2 12 2 18 4
~<ніх 11 5 14 -2 18 3
~<ніч 1 8 8 3 14 -2 16 -4 18 3
~<обл 14 13 18 -5
~<обр 1 2 4 -2 7 2 14 4 17 2
~<обі 14 2 16 -2 18 3
~<ого 6 -2 14 9
~<одн 6 -3 14 5
~<одр 5 3
~<опа 11 13 18 -5
~<опл 9 2 18 2
~<осв 10 6
~<отв 1 2 4 -2 7 3 17 2 18 3
~<пав 16 7 18 -2
~<пад 6 9 14 -2 16 -4
~<пал 1 4 16 -2
~<пар 5 -2 7 16 9 -3 12 -9 16 -2 18 9
~<пах 0 2
~<пер 2 2 5 -3 7 3 9 -4 10 5 14 5 15 -2
~<пис 4 3 7 4
~<пит 16 2 18 3
~<пла 1 -9 2 4 7 3 14 6 15 -2 18 6
~<пли 0 2 10 -2 13 3 14 10 16 -2 18 -3
~<по> 9 6 11 -4
~<поб 3 -6 14 4 17 -5 18 11
~<пов 1 6 5 7 6 2 9 -2 11 -2 12 6 16 -4 17 -2 18 -8
~<пог 0 12 3 8 7 -2 9 4 11 -6 13 5 14 -2 15 -2 16 -2 17 -2 18 -6
~<под 9 -3 10 3 14 9 16 9 18 -8
~<пож 1 -3 6 -2 12 -2 14 16 16 2
~<пок 14 -2 16 9
~<пол 5 -3 12 6
~<пом 9 8 11 2
~<поп 11 5 18 -2
~<пор 4 2 7 -2 9 4 12 3 14 -3 18 -2
~<пос 7 -2 14 -2 15 -2 16 6 18 3
~<пот 4 2 12 2 14 4 16 -2 17 2 18 2
~<поф 14 19 18 -8
~<пох 14 12 18 -5
~<пош 6 -3 14 7 15 3
~<поя 6 2 9 3 14 -3 18 3
~<пра 2 11 5 -2 10 4 12 2 13 3 14 -2 16 -2 18 -6
~<пре 9 9 10 -2 12 -2 14 2
~<при 1 -6 4 -3 6 8 7 2 8 -2 9 -2 10 2 11 -2 12 5 14 -4 15 -2 16 5 17 -2 18 4
~<про 2 -2 4 2 9 2 11 -3 14 3 17 -2
~<пят 5 5 12 3 14 -2 16 -2 18 2
~<пів 5 13 18 -7
~<під 7 9 8 2 14 3 15 -2 18 -2
~<піс 1 -2 6 -2 7 -8 9 3 14 8 15 6
~<піш 1 5 12 4 13 -3 18 -2
~<раи 5 2 12 -2 14 3 18 3
~<рак 7 5 9 4 18 -3
~<ран 3 -3 14 -2 17 18 18 -4
~<рем 6 -2 7 -6 9 2 14 10 16 2 17 8 18 -7
~<рин 18 3
~<роб 4 3 18 4
~<роз 10 2 12 3 15 -2 16 9 18 -3
~<рок 14 3 18 4
~<саи 15 3 18 4
~<сам 3 -2 5 5 6 2 10 -2 14 -4 16 -3 17 2 18 8
~<све 10 5 18 -2
~<свя 8 3 12 2 14 -2 18 4
~<сві 1 4 10 12 12 4 14 -2 18 -7
~<сер 4 3 14 3 18 2
~<сил 4 2
~<сиф 9 6 18 -2
~<скл 6 5 14 -4 16 9
~<скр 14 9 15 2 17 -3 18 2
~<сла 9 5
~<сме 12 -2 16 6
~<смо 16 11 18 -3
~<смі 1 9 6 -2 9 -2 14 -2 16 14 18 -8
~<соб 5 2 17 13 18 -5
~<спа 1 2 17 2 18 -2
~<спл 1 2 18 2
~<спо 6 5 11 2 14 -2 17 2 18 3
~<спр 7 11 14 -2 18 -3
~<ста 6 -4 7 -3 14 8 18 3
~<сте 2 -2 7 10 9 -2 10 -2 14 18 15 -2 18 -12
~<сто 5 5 9 4 18 -3
~<стр 10 2 18 -2
~<сті 6 6 7 -2 9 -2 10 -2 11 -2 14 7 15 -2 16 5 18 -7
~<сус 1 3 14 2 16 2 17 5
~<сух 1 -3 6 7 18 -2
~<схо 5 -2 7 -2 9 3 12 2 16 9 18 -3
~<сьо 5 -2 12 6 18 -2
~<та> 6 6 14 -3 16 -6 18 10
~<так 6 6 7 -6 10 4 14 5 15 -2 16 -2 17 -2 18 4
~<там 10 2 14 -2 16 2 18 2
~<те> 5 -2 18 4
~<теж 16 8
~<тел 9 2 14 -2 18 5
~<тем 12 2
~<теп 11 3
~<тер 9 2 11 3 14 -2 18 2
~<теч 7 4 9 3 13 3 18 -3
~<тиж 11 11 18 -6
~<тис 9 3
~<тор 2 8 4 -2 7 -5 13 -3 18 6
~<тра 9 10 11 -3 14 -2 16 5
~<тре 10 2 14 14 16 -8
~<три 6 8 8 5 10 -2 14 -2 16 -2
~<тро 14 9 15 5 16 -3 18 -4
~<тру 7 -3 9 10 14 7 18 -6
~<трі 2 -9 6 2 9 15 10 -2 12 2 15 8 16 -2 18 -7
~<тут 5 3 6 -2 12 -2 16 -4 18 9
~<тяг 1 -2 13 8 16 2 18 -3
~<уже 5 9 7 2 9 4 12 -5 14 -3 15 -2 16 -3
~<уні 7 4 9 10 18 -6
~<ура 18 4
~<уря 2 6 9 2 14 -2
~<усе 5 10 7 2 9 -2 14 -3 18 -3
~<усм 14 4 18 3
~<фар 14 2
~<фас 6 2
~<фон 7 29 9 -2 14 -3 15 -2 16 -2 18 -11
~<фот 9 -2 16 2 18 8
~<ход 5 -4 6 4 9 3 11 -3 12 13 16 -2 18 -6
~<хол 9 6 13 6 18 -3
~<хоч 14 2 18 2
~<хто 3 -3 7 3 9 -2 14 -2 16 -3 18 13
~<це> 5 2 7 -2 16 2 17 -2 18 7
~<цег 14 -2 16 5
~<цю> 15 2 18 4
~<ціл 17 2
~<цін 18 6
~<час 6 -3 10 3 14 4 18 2
~<чер 4 -3 5 -3 9 8 11 -3 14 -2 18 4
~<чи> 4 -2 12 2 16 2 18 5
~<чол 3 2 4 2
~<чом 0 2 6 4 14 -2 18 4
~<чор 1 3
~<шан 18 6
~<шаф 1 3 13 -2
~<шви 5 -2 7 -2 12 3 14 2 17 2 18 3
~<шип 0 6
~<шко 6 2 16 2 18 3
~<шла 7 3 9 -3
~<шма 16 5
~<шос 5 4 14 -4 15 9 16 -2
~<шту 6 3 14 -2
~<щир 1 8 3 -2 14 -2 18 2
~<щит 2 2
~<що> 7 -3 9 19 11 -4 14 -3 18 -3
~<щод 9 2
~<щом 1 2 18 2
~<щос 1 16 10 -5 14 -2 16 9 18 -9
~<як> 8 4 13 2
~<іде 5 2 10 3 12 4 14 -2
~<із> 5 8 7 -6 9 4 12 -2 16 8 18 -6
~<іме 16 -2 18 7
~<інш 1 4 14 -2 16 -2 18 5
~<іск 2 7 13 2 15 -6
~<іі> 7 -2 9 3
~abe> 1 2 15 12 16 -2 18 -3
~abel 2 4 6 -2 10 4 16 5 18 -4
~aben 5 2 7 2 16 -2 18 3
~aber 9 2 12 3
~abfl 9 7
~abge 7 2 8 -3 9 -3 12 -2 14 7 15 8 16 5 18 -5
~abin 5 4
~abla 1 2 7 -4 9 6 18 -2
~able 2 -6 7 -2 9 4 10 9 15 2 18 -3
~abou 6 2 7 3 18 -2
~abov 1 2 4 -2 6 9 7 2 14 -4 17 7 18 -8
~abre 17 4 18 3
~abwa 9 8 16 -2 18 -2
~aby> 17 14 18 -6
~ace> 1 -8 4 -2 11 3 14 -2 18 14
~ach> 1 2 5 5 6 6 7 -2 9 5 16 -4 18 -4
~achb 0 4 3 -3 4 -2 14 -2 17 9 18 -2
~ache 7 12 8 -2 11 3 16 -2 17 4 18 -4
~achi 0 -2 2 3 9 -2 13 14 14 -2 16 -2 18 -6
~acht 3 -2 9 -2 14 -2 17 23 18 -11
~ack> 1 4 4 -4 7 -2 9 4 10 5 14 4 15 -2 16 4 18 -6
~acke 5 -5 6 -3 9 13 12 5 14 9 15 -2 16 -3 18 -7
~ackl 1 4 2 -3 15 13 18 -6
~acro 2 10 10 3 14 -2 18 -3
~act> 1 2
~actl 14 -2 15 2 18 4
~adac 17 3
~addr 10 -3 16 -2 18 8
~ade> 3 2 6 3 15 -2 16 -2 18 7
~aden 1 -3 7 -2 14 -2 16 10 18 4
~adia 7 3 11 14 16 -3 18 -4
~adig 14 9 18 -2
~adin 1 2 7 6 9 -3
~adt> 18 2
~adva 7 5 14 -2 17 2
~adwe 9 4 14 -2 16 3 18 -2
~ady> 5 9 9 -3 12 -3 14 -2 16 -2 18 2
~afet 17 2 18 4
~aff> 3 2 6 2 9 4 14 -3 18 2
~affi 10 3 14 -4 16 5
~afte 14 6 18 2
~afti 9 -2 14 -2 16 2 18 3
~agai 1 -3 2 -4 3 2 7 -2 8 -2 9 -2 10 5 12 5 14 2 17 -2 18 5
~age> 6 2 7 2 9 -4 10 3 14 -4 15 4 16 5
~agen 2 2 5 3 7 -2 8 2 10 -2 13 -2 14 2 15 -2 16 4 17 -2
~ages 5 10 9 5 10 5 12 -8 14 -2 18 -5
~agli 5 3 18 2
~agre 14 4
~agt> 3 -7 17 14
~ahle 0 2 10 5 14 -2 15 3
~ahlt 1 -5 7 -3 14 -6 15 3 18 16
~ahn> 0 2 7 3 18 -3
~ahna 8 -2 14 2 18 3
~ahnu 13 2 15 3
~ahr> 1 -4 6 6 9 -2 14 3 18 5
~ahre 7 7 14 8 15 5 16 -3 18 -9
~ahrr 8 -5 14 3 16 4 18 4
~ahrs 12 14 16 -3 18 -7
~ahrt 7 -2 9 4 18 2
~aid> 3 -2 12 4 14 -2 18 8
~ail> 4 -2 14 16 18 -4
~aili 7 9 14 2 18 -3
~ain> 2 -3 6 -2 7 9 9 4 11 -2 12 3 14 5 15 -3 17 -4 18 -6
~aini 6 15 14 -4 18 -5
~ains 1 12 2 -2 7 -4 14 2 16 4 18 -5
~aint 14 12 16 -3 18 -2
~air> 0 5 6 9 10 2 13 -2 14 -2 16 -3 18 -3
~airs 1 10 2 3 3 6 4 -3 5 -2 6 2 7 10 9 -3 10 -2 11 -2 14 -6 15 -2 16 -4 17 4 18 -8
~airw 1 -7 16 9
~aite 9 -2 10 2 15 2 18 5
~ake> 11 -2 14 3 15 3 16 -2 17 -2 18 6
~aked 7 4 9 -3
~aken 1 7 4 2 7 -2 16 -2
~akes 0 3 5 -2 8 -2 9 2 10 -4 11 -2 12 14 13 7 14 6 15 -2 16 -3 17 6 18 -16
~aket 12 2 16 -3 18 6
~akin 3 7 5 -3 6 5 7 -3 9 3 14 -4 16 -2 17 2 18 -4
~aks> 9 -2 13 4 14 12 15 5 17 -2 18 -7
~alar 1 4 5 7 9 -2 10 -3 14 -2 15 8 16 -2 17 6 18 -8
~alco 4 -2 5 5 9 -2 14 -3 16 6 18 5
~alf> 5 17 10 2 18 -8
~alk> 8 11 10 -2 14 3 18 -3
~alko 5 -2 6 -3 14 8 18 6
~all> 1 -3 2 -2 6 -3 10 6 14 3 16 3
~alle 1 2 6 -4 12 4 14 2 18 4
~alli 14 -2 18 6
~allo 9 3 10 -2 11 5 15 -2
~alls 4 -3 6 -4 8 2 14 -3 16 2 18 8
~allt 14 -2 16 2 18 7
~ally 14 2 18 4
~alre 12 2 14 -2 18 4
~alt> 9 -2 10 -2 11 14 14 9 15 -2 18 -12
~alte 2 3 9 -3 10 6 15 -2
~alve 7 3 9 2 14 -2
~amag 7 -3 9 -2 13 2 14 -2 15 3 18 6
~ambu 18 4
~ame> 7 5 9 -3 14 5
~amen 9 -2 12 -2 18 5
~ames 1 6 9 2 18 -4
~amil 10 -2 14 -5 16 -3 17 4 18 9
~amin 4 7 5 5 7 4 12 -3 16 -2 18 -4
~amme 4 2 5 5 6 -5 9 -2 13 3 14 5 16 -3 17 4
~amml 18 5
~amp> 1 -6 2 3 10 15 18 -4
~ampe 1 4 2 7 10 10 12 -4 14 -6 18 -3
~ams> 9 -2 14 9 15 10 18 -9
~ance 6 7 7 3 8 -6 9 -2 10 -2 14 6 15 -2 16 5
~anch 6 7 10 5 14 -8 16 10 18 -5
~and> 1 2 4 2 6 2 18 -2
~ande 6 3 14 10 16 -2
~andi 1 2 9 2 18 7
~andl 1 3 2 -2 5 6 14 -2
~andn 9 -2 17 2 18 3
~ands 9 6 18 -2
~andw 5 -4 7 -2 12 2 18 6
~andy 5 4 9 -2 12 -2 14 -2 18 4
~ane> 6 5 14 -3 18 2
~anel 6 4 14 -2
~aner 4 2 16 2
~anfa 2 3 12 3
~ang> 2 -2 7 -2 8 -4 10 6 12 -2 16 5 17 8 18 -4
~anga 18 3
~ange 1 6 3 4 5 2 6 -2 8 -2 9 -2 10 -2 14 -2 15 2
~angi 2 3 5 2 14 -2
~angs 2 -5 10 5 12 2 17 10 18 -5
~angt 5 -4 9 -2 10 -2 12 8 14 -6 16 6 18 5
~anin 6 3 14 2
~ank> 5 -5 6 -4 12 3 13 5 14 10 16 -3 17 -2 18 3
~anke 9 -2 10 -2 14 -7 15 -2 16 -2 17 -2 18 20
~anks 1 -4 7 2 8 -2 11 3 14 -3 18 7
~ann> 5 -3 7 5 10 -2 12 2 14 -2 18 5
~anne 9 2
~annt 10 4
~ans> 7 8 9 -2 14 -5 16 6
~anse 18 3
~answ 5 4 12 -3
~ant> 1 3 5 6 6 -2 7 2 9 -5 10 -3 15 2 16 -2 17 2 18 4
~ants 3 2 6 2 9 -2 14 -2 15 3 18 3
~antw 16 2 18 4
~any> 5 2 8 4 10 -2 12 -2 15 -3 16 -2 18 6
~anyo 8 6 15 -2 18 3
~anyt 16 -2 18 6
~anz> 1 2 7 -2 9 7 18 -2
~anze 5 -4 7 -2 9 4 12 4 14 -2 17 2
~apar 5 -2 7 3 8 2 9 -3
~apie 16 11 18 -6
~appe 9 2 10 -3 11 -2 14 2 15 15 18 -4
~appo 9 2 14 -2 17 2 18 3
~appy 5 7 18 3
~apse 14 3 18 -2
~aput 6 -2 8 -4 9 3 14 7 15 -2 18 4
~arag 6 4 9 -3 10 3 14 2 15 -2 16 8 18 -5
~aran 18 7
~arbe 1 -2 4 3 6 -2 16 2 18 6
~arce 1 7 7 -2 15 15 16 -2 18 -7
~ard> 2 4 5 -3 6 -2 7 12 8 -2 9 -2 10 -4 11 -2 12 -4 13 5 14 14 15 -3 16 -6 17 7 18 -12
~arde 15 -2 18 6
~ards 14 4
~are> 3 3 4 2 5 2 11 -2 12 -2 16 -3 17 3
~area 18 5
~arf> 14 3 17 2
~arge 6 -2 7 -3 9 7 10 9 15 2 16 -2 18 -7
~arin 0 7 3 -2 7 -3 9 4 14 -2 15 12 17 2 18 -12
~ark> 6 -2 9 -5 10 12 14 2 15 2 17 -2 18 -3
~arke 1 -2 3 3 14 4 15 -5 18 7
~arki 9 2 12 2 14 3
~arks 2 5 15 -4 18 6
~arkt 1 -3 4 4 18 4
~arly 4 -6 6 4 14 -2 16 3 17 2 18 6
~arm> 1 3 5 5 9 -5 10 -3 11 5 12 -2 13 2 14 -3 15 5 16 -2 17 8 18 -10
~arme 3 2 9 -2 11 16 18 -7
~arn> 12 2 14 -2 16 -2 17 4 18 5
~arou 6 -2 15 6 18 2
~arpe 14 -2 16 3 17 3
~ars> 1 -2 3 2 4 -2 7 -3 14 3 18 5
~art> 4 -3 9 -3 13 10 17 6 18 -3
~arte 1 -4 5 4 9 5 10 7 11 2 12 -3 14 -5
~arts 16 -2 17 -2 18 13
~arty 1 -2 3 -4 18 10
~arum 18 4
~arz> 1 9 14 18 18 -15
~arze 14 -3 18 7
~arzt 4 3 8 -2 14 2
~asab 17 3
~asch 7 2 12 -6 13 10 14 -6 16 5 18 3
~ase> 1 -2 4 -3 8 -2 9 3 12 -2 16 3 18 7
~asem 7 9 12 3 16 -2 17 2 18 -7
~ashe 1 -3 8 3 10 4 11 2 13 12 14 -3 16 -2 18 -5
~ashi 2 4 7 2 13 3 16 -2
~asin 7 3 9 3
~ask> 5 -3 12 3 18 7
~aske 9 3 11 6 15 -2 18 -4
~ass> 4 2 6 -2 8 3 14 -4 16 8 18 -2
~assa 6 2
~asse 1 -2 9 12 10 -2 11 4 16 -3 18 -4
~asst 2 13 8 2 11 5 13 -7 14 -2 18 -3
~ast> 5 -2 6 3 7 -2 9 -2 15 3 16 -2 18 6
~aste 1 -2 2 16 7 -3 9 11 10 -4 11 -2 16 5 17 -2 18 -12
~asti 1 2 6 -8 14 -3 16 14
~asza 0 -2 15 4 18 2
~atch 8 5 10 -2 12 8 15 -3 16 -3 17 9 18 -6
~ate> 0 -2 5 2 6 -2 9 5 11 -2 12 -2 14 -3 15 8 17 3 18 -5
~aten 14 -2 16 4 18 3
~ater 7 6 9 11 10 -2 11 5 14 -3 16 -3 18 -5
~ath> 2 5 4 2 9 5 10 -3 16 2 18 -2
~athe 1 6 4 8 9 -2 14 -2 17 -2
~athr 3 10 6 -2 7 2 10 5 14 4 18 -8
~atin 2 -2 7 11 9 -2 11 15 14 -3 16 3 18 -12
~atio 2 -2 10 2 18 4
~ator 5 2 7 2 9 -2 10 -2 11 10 12 6 14 -2 16 -3 18 -3
~ats> 9 -2 11 7 14 -2 17 13 18 -10
~atta 4 -3 8 -2 9 -2 11 3 14 3 15 -2 17 3 18 5
~atte 6 2 8 -3 9 6 10 -3 12 -2 14 6 15 2 16 -3
~attr 1 2 16 6 18 -5
~atun 5 4 12 -2 18 5
~atur 10 -2 14 2 18 6
~atz> 7 -4 9 6 16 3 18 4
~atzt 7 8 9 -2 14 -2
~aub> 16 3 18 2
~aubt 1 -5 18 6
~auch 1 4 7 4 9 -2 10 -2 11 3 14 -4 15 5 16 3 17 -2 18 -2
~auer 6 9 14 -4 16 -2 18 6
~auf> 1 2 6 -2 16 8 17 -2
~aufe 9 -2 14 -2 15 15 18 -3
~aufg 0 10 5 -7 7 2 8 2 9 -2 12 12 13 -5 14 -3 16 -3
~auft 9 3 16 3
~aufz 12 14 14 -2 18 -3
~auge 1 17 16 -4 18 -7
~augh 1 16 14 -4 15 -2 16 -2
~ault 9 2 11 4 15 -2 18 -2
~aum> 1 4 6 -4 9 -2 10 3 12 -4 16 16 18 -7
~aume 9 5
~aun> 7 -3 9 3 14 7
~aund 13 15 18 -6
~aus> 0 5 1 5 5 4 8 3 12 -2 14 -2 15 -2 16 -5 17 -2 18 -3
~ausc 9 7 10 5 14 -4 15 2 16 11 18 -9
~ause 1 -2 10 2 16 2 18 3
~ausf 3 2 10 5 18 -3
~ausg 8 8 11 2 14 -3 15 14 18 -12
~aush 14 -3 18 7
~auso 4 -3 16 3
~auss 12 5
~aust 6 -2 8 10 9 -2 14 6 16 -2 18 -2
~auto 1 -2 7 -3 9 2 18 11
~ave> 1 4 6 3 7 -2 10 -2 16 -2 18 6
~avem 6 3 14 10 16 2 18 -8
~avin 1 3 6 -4 14 4
~away 5 -2 7 -2 9 2 10 -2 14 -2 18 8
~axes 15 5 18 2
~ays> 7 -5 9 8 10 5 14 -4 16 -2 17 2
~azie 8 2 18 2
~baby 17 14 18 -6
~back 5 3 7 -2 9 7 10 -2 12 -2 15 -2 16 7 17 -2 18 -4
~bad> 5 10 18 -6
~balc 4 -2 5 5 9 -2 14 -3 16 6 18 5
~balk 5 -2 6 -3 14 8 18 6
~band 3 -6 4 2 18 9
~bang 2 -2 8 -2 17 23 18 -9
~bank 6 -8 9 -2 14 25 16 -4
~bar> 1 -2 3 -4 16 3 17 11 18 -4
~bari 0 9 3 -2 16 2 17 2 18 -5
~barn 12 2 14 -2 16 -2 17 4 18 5
~base 7 8 12 3 16 -2 18 -7
~basi 7 3 9 3
~bask 9 3 11 7 15 -2 18 -4
~bath 3 8 4 4 6 -2 7 2 9 5 10 3 14 2 18 -10
~batt 9 14 14 -5 15 7 16 -2 18 -7
~baum 6 -9 14 10 16 9 18 -2
~bbis 6 -4 16 14 18 -3
~bby> 6 -4 14 5
~beca 8 2 17 3 18 -2
~beck 7 -2 9 2
~bed> 15 -2 16 18 18 -9
~bedi 1 6 14 -2 18 2
~bedr 1 -3 3 11 8 -3 14 2 15 2 16 2 18 -5
~been 5 11 9 2 12 -2 14 -2 15 3 16 2 17 -2 18 -6
~befo 4 -3 5 -3 6 3 9 -2 16 -2 18 10
~behi 0 2 5 4 13 -2 14 2 16 3 18 -3
~bei> 0 4 1 -2 7 5 11 -2 12 -2 14 -3 15 -2 16 4 17 -2 18 6
~beim 12 4 16 -2 17 -2 18 7
~beit 4 4 7 2 14 -4 18 4
~beko 7 -2 9 2 18 6
~bel> 2 3 5 -2 6 -2 7 -3 9 -2 10 3 14 -2 15 -2 16 2 17 12
~bell 2 2 6 16 7 -2 9 -2 10 10 14 -5 16 -2 17 4 18 -11
~belo 9 2 12 3
~belt 2 17 13 -8 18 -2
~ben> 7 2 10 -2 18 5
~bena 17 7 18 -2
~benc 3 -2 8 -2 10 -2 14 7 18 5
~bend 3 -2 4 2 5 4 17 3 18 2
~benk 5 -4 17 3 18 4
~ber> 5 -2 6 3 9 -3 14 -2 16 2 18 4
~bera 7 3 9 -2 14 -2 18 2
~bere 1 2 18 7
~berf 9 4 16 -4 18 2
~bers 14 2 18 3
~besc 9 -2 14 4 18 5
~best 5 2 12 -2 18 6
~betr 12 4 18 2
~bett 1 2 8 2 14 -3 16 -3 18 6
~betw 5 10 14 -2 17 -2
~bewo 14 2 16 2 18 2
~beza 13 2 15 3
~bflu 9 7
~bgeb 14 6 18 -2
~bgef 6 -2 14 14 18 -5
~bges 7 2 8 -3 15 -3 17 2 18 9
~big> 6 8 14 -2 16 -2 18 3
~bike 14 -2 15 17 18 -9
~bile 16 2 18 2
~bill 4 -5 11 2 17 2 18 4
~bin> 1 4 16 -8 18 8
~bine 5 4
~bins 1 11 16 4 18 -7
~birn 10 11 18 -3
~birt 5 7 18 3
~bis> 4 -2 14 -6 16 6 17 4 18 4
~bish 6 -4 10 -2 14 3 16 10 18 2
~bit> 6 -4 9 -2 10 6 12 2 14 3 16 2 17 -2 18 4
~bitt 0 5 1 2 6 -2 11 7 12 -2 17 -2 18 -3
~blac 1 9 4 -4 10 13 14 4 16 -2 18 -10
~ble> 1 -3 2 -5 7 -2 9 2 10 6 11 2 16 3 17 -2 18 3
~blee 4 2 11 7 18 -4
~blei 10 2 16 2 18 -2
~blin 6 4 9 -2 10 4 14 6 15 6 16 -2 18 -8
~blis 18 5
~blit 2 37 9 -2 10 -5 14 -3 15 -2 16 -3 18 -12
~bloc 1 -2 4 -2 15 7
~blow 0 12 1 -2 6 2 9 -2 14 -2 16 2 18 -3
~blue 4 12 18 -6
~boar 5 -3 12 -4 14 5 18 7
~bode 1 2 16 3
~body 1 4 8 2 12 -3 14 -3 16 5
~boil 0 2 7 3 9 -3 11 11 15 -2 18 -4
~bolt 5 17 14 3 15 -2 18 -7
~book 18 5
~bour 1 -6 5 -5 6 -4 14 -2 16 2 17 10 18 5
~bout 6 2 7 3 18 -2
~bove 1 2 4 -2 6 9 7 2 14 -4 17 7 18 -8
~box> 2 10 5 14 9 -2 10 -5 14 2 15 2 16 -2 18 -8
~boxe 2 2
~bran 6 3 15 3 16 4 18 -3
~brau 4 2 7 9 10 -2 11 7 14 -2 15 3 16 -2 18 -5
~brea 1 6 3 11 4 5 5 -3 7 -2 12 3 18 -10
~brec 17 4 18 3
~bren 1 9 10 5 11 13 14 -2 16 -2 18 -11
~bret 9 -2 14 11 16 -2 18 4
~bric 6 17 16 -2 18 -5
~brie 15 7 18 -2
~brin 4 4 9 -2 10 -2 15 -2 16 -2 18 7
~broc 6 10 9 12 10 -2 16 -3 18 -6
~brok 1 -2 2 -3 4 3 5 3 7 2 8 -5 9 -4 12 -2 13 -2 14 7 15 -2 16 8 17 -2 18 -2
~brot 14 5 18 4
~brow 1 -2 2 2 7 -2 9 3
~bruc 7 -5 8 2 14 3 18 6
~bsei 18 3
~bsit 7 2 9 -2 12 2 18 3
~bst> 15 3 18 2
~buck 7 3
~buil 0 8 1 -3 2 -2 7 -3 8 6 14 -6 17 5
~bula 18 4
~bulb 10 6
~burn 1 -10 10 16
~buro 5 -4 14 2 16 3 18 8
~burs 7 9 9 -3 11 -3
~bus> 0 -2 5 8 9 -2 12 -4 18 6
~but> 13 11 18 -5
~butt 10 -4 12 10
~buzz 14 -2 16 -2 17 20 18 -5
~bwas 9 8 16 -2 18 -2
~bwoh 15 3
~cabl 2 -9 10 11
~call 1 5 5 -2 7 2 9 3 10 -2 12 5 15 -2 16 3 17 -2 18 -5
~came 1 -2 7 6 9 -3 11 2 14 7 16 -2 18 -4
~can> 2 3 3 -4 5 2 7 -2 8 14 10 -3 12 -3 14 -7 17 -2 18 7
~cant 1 3 5 8 6 -2 7 2 9 -5 10 -2 15 4 16 -2 18 -2
~car> 1 3 6 -2 7 4 9 -4 10 11 14 -3 15 6 16 -2 17 5 18 -13
~carp 14 -2 16 3 17 3
~cars 1 -2 3 3 4 -2 18 3
~cat> 14 -2 18 9
~catc 8 2
~caug 1 24 6 3 14 -4 16 -2 18 -10
~caus 8 2 17 3 18 -2
~ced> 0 4 9 -2 13 7 18 -3
~ceil 6 12 7 2 9 -3 14 2 18 -5
~cel> 1 7 7 -2 18 2
~cell 1 -5 4 3 7 -3 10 2 14 -3 16 2 17 -2 18 9
~ces> 6 3 14 -3
~chad 1 -4 9 -2 14 7 18 7
~chaf 9 -2 14 -2 16 2 18 3
~chal 2 8 10 9 18 -7
~chan 5 -2 10 -2 14 -2 15 12 16 -2 18 4
~chau 14 14 16 -4 18 -3
~chba 0 4 3 -3 4 -2 9 7 14 -4 17 9 18 -4
~chbe 9 2
~chbo 1 3
~che> 7 8 9 -5 12 -3 14 -2 17 5
~chec 5 3 7 -2 12 -2 18 4
~ched 8 -2 9 -2 11 5 12 10 16 -2 17 2 18 -6
~chei 1 2 6 2 8 4 9 -2 10 -2 16 -3 18 8
~chen 7 3 9 4 16 -2 18 5
~cher 7 -5 10 2 12 -2 14 -5 15 14 16 7 18 -5
~ches 6 3 14 -6 16 12 18 -4
~chge 6 7 10 4 14 -5
~chie 1 7 10 -2 14 3 16 -2
~chil 1 -2 3 3 6 -3 14 4 15 2 16 2 17 -3 18 3
~chim 14 5 18 -3
~chin 0 -2 2 3 9 -2 13 19 14 -2 16 -2 17 -2 18 -6
~chla 3 -4 6 -2 7 -2 8 4 16 -2 17 14 18 -4
~chle 0 2 7 -2 9 6 13 6 18 -4
~chli 13 3 14 5 15 -2 17 -2 18 7
~chlo 7 -3 8 5 9 4 14 -3 15 4 18 2
~chlu 7 -5 8 16 9 2 10 -2 14 -4 15 8 16 -2 17 -2 18 -2
~chma 10 5 13 7 17 -2 18 -3
~chme 1 2 15 11 18 -3
~chmo 2 2
~chne 14 -3 16 10
~chnu 17 3 18 2
~chon 7 3 9 -2 12 3 18 3
~choo 8 2 11 2 14 -2 16 -2 18 4
~chor 18 5
~chos 0 11 12 3 18 -7
~chra 9 -2 10 -2 13 9 14 5
~cht> 9 2 11 4 13 2 18 -4
~chte 1 2 3 2 5 -2 10 -2 16 4 17 -2
~chti 5 -2 8 3 12 2 16 -5 18 6
~chts 1 6 3 -2 5 -2 9 -2 10 -2 15 -2 16 -3 17 16 18 -3
~chtu 7 -6 9 6 18 2
~chul 15 2 18 4
~chwa 1 7 14 12 16 -2 18 -6
~chwe 4 3 8 -7 9 2 14 13 18 -5
~chwi 0 5
~cide 18 3
~cil> 18 5
~ckdo 2 2 10 5 18 -2
~cke> 6 9 9 -2 18 -2
~cked 5 7 7 -2 9 3 10 -2 11 -2 15 15 16 -3 18 -11
~ckel 6 -3 9 25 10 -2 14 8 15 -2 16 -3 17 -2 18 -12
~cken 2 2 5 -3 6 6 7 2 9 -3 12 2 14 -3 16 2
~cker 5 -5 6 -2 9 -2 11 3 12 7 14 14 16 -3 18 -7
~cket 7 2 10 7 18 -2
~ckin 8 3 14 5 18 -3
~ckli 1 5 2 -3 15 5 18 -2
~ckru 10 2 14 -2 16 2 18 7
~cks> 6 9 8 -2 9 -2 14 4 16 -2 17 -2 18 5
~ckt> 2 2 5 3 17 12 18 -8
~ckwu 8 3 11 3 14 -2 18 4
~clea 0 2 4 2 7 -3 9 5 14 -2 15 -2 16 4
~clos 8 -4 14 3 17 3 18 3
~code 8 -5 11 3 17 2 18 5
~cold 5 6 7 -2 9 4 11 5 18 -6
~coll 14 3
~com> 2 2 15 7 18 -3
~come 2 4 5 -2 9 -3 10 -2 11 3 12 2 15 2 17 -2
~comi 1 4 7 5 9 -3 14 3 18 -2
~comm 9 2 14 -2 15 2 18 5
~comp 14 5 18 4
~conc 14 3
~cond 6 4
~cons 17 10 18 -5
~cont 16 3
~cony 4 -2 5 5 9 -2 14 -3 16 6 18 5
~cook 0 9 9 -2 16 9 17 -3 18 -4
~corn 6 3 7 -3 9 7 14 2
~corr 14 -3 16 4 17 8 18 -4
~coul 5 -3 9 -2 10 -2 12 -4 14 5 17 -2 18 12
~coun 18 5
~cove 2 9 9 2 18 -3
~crac 1 2 2 -3 6 2 9 2 10 -2 14 9 15 8 16 -3 18 -8
~crea 4 6 5 5 6 8 9 -2 12 -3 16 -3 17 -2 18 -5
~cred 16 5 18 3
~cret 14 3
~cros 2 8 9 -3 10 2
~cted 1 2 16 -3 18 4
~ctio 2 9 7 -3 9 -2 10 6 12 2
~ctly 14 -2 15 2 18 4
~ctor 15 7 18 -3
~ctri 10 5 18 5
~cupb 0 2 14 2
~curt 1 21 9 -2 14 11 16 -2 18 -14
~cut> 4 2 10 4 14 -2 15 4 18 3
~dach 1 8 6 14 14 -7 16 -4 18 -3
~dama 7 -3 9 -2 13 2 14 -2 15 3 18 6
~dame 9 -2 12 -2 18 4
~dank 5 -6 10 -2 12 5 14 -4 17 -2 18 12
~dann 16 2 18 5
~dara 18 7
~darf 14 3 17 2
~dark 10 6 18 -2
~das> 18 5
~daue 18 8
~daug 14 -2 18 9
~day> 1 -5 7 -2 9 -3 10 3 11 -2 18 13
~days 8 2 9 5 14 -3 17 2 18 -3
~ddle 5 16 7 -2 10 -2 14 -4 16 11 18 -9
~ddre 10 -3 16 -2 18 8
~dead 6 7 10 2 14 -4 15 2 16 2 18 -2
~debi 6 -4 12 2 16 4 18 6
~deci 18 3
~deck 6 6 9 10 10 6 16 2 18 -11
~ded> 7 5 8 4 13 -2 15 -4 16 -2
~defe 8 -3 10 14 12 -2 14 -9 15 4 16 4 18 -3
~deli 0 4
~delt 7 5 9 -4
~dem> 7 -2 9 3 18 4
~den> 6 -2 7 -2 9 3 14 5 16 3 17 2
~dent 6 3 16 -2 18 4
~depo 9 2 14 3 16 2
~der> 14 4 18 -6
~dere 14 -2 18 8
~dern 9 2 18 5
~ders 0 10 9 -3 14 -2 17 5
~dert 9 -2 13 5 14 -2
~derw 8 -3 12 3 18 6
~det> 2 -2 6 9 7 -2 10 -2 11 17 13 2 14 -8 16 -3 18 -8
~dete 15 7 18 -3
~dewa 7 -4 9 9 14 5 16 -2 18 -3
~dge> 9 -3 13 7
~dges 0 11 12 3 18 -7
~diat 7 3 11 14 16 -3 18 -4
~dich 9 5 18 -2
~die> 1 2 6 2 14 2 18 -2
~dien 1 6 14 -2 18 2
~dig> 4 -2 7 -2 9 4 16 3 18 3
~dige 1 3 12 -3 14 3 16 4 18 3
~digt 14 8
~ding 3 4 4 4 6 3 8 2 9 -2 12 2 14 -7 15 -2 16 -3 17 -2
~dire 3 2 6 -4 16 3 18 8
~dirt 0 2 13 3 14 8 16 -2 18 -5
~dish 13 10 14 -2 18 -2
~disp 12 6 13 5 18 -4
~dit> 16 5 18 3
~dle> 1 2 5 5 7 -2 14 -4 16 11 18 -4
~dler 5 20 14 -3 18 -7
~dlic 1 5 9 -2 12 2 16 -2 17 6
~dly> 3 2 8 -4 9 3 14 -3 17 5
~dnes 14 5 18 2
~dnis 9 -2 17 2 18 3
~dnun 4 -3 16 3
~does 5 -3 7 -2 11 -2 12 5 13 7 16 -3 17 -2
~dog> 8 4 17 9 18 -4
~done 9 -3 11 3 16 -2 18 6
~dont 1 3 8 -4 16 2 17 4 18 2
~door 5 4 8 4 9 -3 10 -2 11 -2 14 7 15 -2 16 -3 17 2 18 -5
~dor> 14 -3 16 4 17 8 18 -4
~dort 18 6
~dose 2 2 4 2 10 5 18 -2
~dow> 6 5 14 4 16 2 18 -4
~down 2 12 5 -3 7 9 9 -2 10 -4 12 5 14 2 15 -2 16 -3 17 -2 18 -10
~dows 11 2
~drai 7 -2 13 3 16 5 18 -2
~dreh 0 13 11 4 13 -6 15 6 16 -2 18 -7
~drei 18 4
~dren 1 -2 17 -2 18 5
~dres 10 -3 16 -2 18 8
~drin 9 3 11 12 14 -2 18 -3
~drip 9 11 18 -3
~droh 3 11 14 -2 15 2 18 -4
~droo 1 -3 8 -3 14 4 15 3 16 3 18 -2
~drop 4 -2 6 3 7 -3 11 6 14 -4 16 -4 17 2 18 5
~druc 7 9 9 -6
~dry> 13 15 18 -6
~drye 13 6 18 -2
~dump 1 2 7 2 16 6 18 -5
~dunk 10 18 14 -2 16 -2 18 -8
~durc 2 2 6 7 10 2 14 -5 16 -2 18 3
~duri 13 2 17 -8 18 8
~dusc 7 3
~dvan 7 5 14 -2 17 2
~dweg 9 4 14 -2 16 3 18 -2
~dwer 5 -4 7 -2 12 2 18 6
~each 5 16 6 -2 8 2 14 -4 17 2 18 -5
~eact 1 2
~ead> 0 5 6 5 7 -6 9 10 14 -2 15 3 16 -4 18 -4
~eada 17 3
~eadi 1 2 7 4 9 -3
~eady 7 2 9 -3 14 -2 18 4
~eak> 7 3 9 14 13 -2 14 2 18 -8
~eaki 3 9 5 -3 6 6 7 -3 9 4 11 2 12 2 14 -3 18 -7
~eaks 9 -2 13 4 14 12 15 5 17 -2 18 -7
~eall 14 2 18 4
~eam> 6 2 7 3 14 -2
~eami 4 7 5 5 7 4 12 -3 16 -2 18 -4
~eane 4 2 16 3
~eani 6 3 14 2
~ear> 5 4 11 5 12 -4 14 3 16 -2
~earl 4 -8 6 4 14 -2 16 3 17 2 18 10
~ears 7 -4 14 3 15 2 18 4
~eart 4 -4 17 3 18 4
~ease 4 -3 8 -2 9 2 12 -2 16 3 18 6
~eat> 6 4 7 -3 9 5 11 -2 13 4
~eate 18 5
~eath 1 6 4 6 7 -2 14 -2
~eati 2 -2 11 18 14 -3 18 -6
~eave 16 4
~eben 17 4 18 6
~ebit 6 -4 12 2 16 4 18 6
~ebod 1 2 4 2 12 -4 16 8 17 -2
~ebra 10 4
~ebro 6 4 8 2 9 13 10 -2 14 -2 16 -3 18 -4
~ebse 18 3
~ebsi 7 2 9 -2 12 2 18 3
~ecau 8 2 17 3 18 -2
~echn 17 3 18 2
~echt 0 6 7 -2 9 5 18 -2
~ecid 18 3
~eck> 5 3 7 -2 12 -2 15 -2 18 5
~eckd 2 2 10 5 18 -2
~ecke 5 -3 6 6 7 -3 9 8 14 -2 18 -4
~eckt 5 3 16 2
~ecom 9 2 15 3
~econ 6 4
~ect> 6 -3 14 -2 16 3 18 8
~ecte 1 2 16 -3 18 4
~ecti 7 -3 9 -2 10 10 12 2
~ecto 15 7 18 -3
~ectr 10 5 18 5
~eden 1 7 10 -2 14 -2 18 5
~eder 5 2 8 16 9 -2 10 -2 14 -2 15 -2 16 -3
~edie 1 6 14 -2 18 2
~edin 4 2 11 4 18 -2
~edit 16 5 18 3
~edne 14 5 18 2
~edro 1 -3 3 11 8 -3 14 2 15 2 16 2 18 -5
~eds> 2 -2 7 -3 9 16 10 -2 11 -2 12 -2 14 13 15 3 16 4 17 -2 18 -15
~eed> 9 -2 10 3 11 2
~eedi 4 2 11 4 18 -2
~eeds 2 -2 7 -3 9 16 10 -2 11 -2 12 -2 14 13 15 3 16 4 17 -2 18 -15
~eehr 9 -2 12 -2 18 5
~eek> 18 6
~eeke 10 -2 16 -2 17 5
~eeks 9 3 14 -2 16 6 18 -3
~een> 5 11 7 2 12 -2 14 -3 15 2 17 -3 18 -3
~eep> 9 -2 11 -2 14 3 15 14 18 -5
~eeps 5 -3 10 -7 11 17 14 -2 17 -6 18 5
~eer> 12 5
~eere 1 3 15 -2 16 10 18 -4
~ees> 18 2
~eet> 0 3 3 2 7 -2 8 17 11 -2 14 -5 15 -3 16 -3 18 -4
~eeti 12 -3 16 6 18 4
~efah 6 17 14 -2 16 -3 18 -3
~efal 4 2 5 2 6 -8 9 -2 14 5 16 2 18 4
~efek 8 -3 10 14 12 -2 14 -9 15 4 16 4 18 -3
~efga 7 12 9 -3 18 -5
~efka 15 7 18 -2
~efor 4 -3 5 -3 6 3 9 -2 16 -2 18 10
~eft> 0 6 1 -9 2 2 3 -3 5 -2 8 -2 10 3 11 2 12 -4 13 -5 14 -5 15 4 16 9 17 -2 18 7
~efun 2 2 3 -5 18 7
~egar 14 3
~egel 5 -6 6 16 12 9 14 -4 16 -2 18 -7
~egen 1 -2 3 7 5 -2 6 7 7 -4 9 8 10 -4 11 -2 12 2 14 -5 16 5 17 4 18 -11
~eger 18 5
~eggs 16 6 18 -2
~egie 0 4 14 -2 18 3
~egne 6 7 9 4 18 -6
~egt> 16 9 17 -2
~ehan 5 -8 12 14 17 2 18 -3
~ehen 0 2 11 3 14 -2 18 4
~eher 16 2 17 2
~ehin 0 2 5 4 13 -2 14 2 16 3 18 -3
~ehle 7 -2 10 -2 13 4 14 10 16 -3
~ehlt 14 8 15 3 18 -6
~ehme 9 -2 14 -2 18 6
~ehn> 7 5 12 -2 15 7 18 -2
~ehr> 6 -6 7 7 9 -3 10 -2 14 -2 16 -2 18 13
~ehrf 14 -2 18 6
~ehrt 9 -2 12 -2 18 4
~eht> 1 6 10 -2 12 2 15 2 18 -4
~ehwe 14 6 18 -2
~eibe 6 3 8 6 16 -3 18 -2
~eibt 10 2 16 2 18 -2
~eich 5 2 6 -3 9 -2 14 3 18 6
~eid> 1 3 18 4
~eide 9 -2 10 10 14 2 15 -2
~eier 17 -2 18 5
~eift 0 4 11 4 18 -2
~eige 1 -2 5 -5 12 5
~eigh 1 -6 5 -4 6 -4 15 -2 16 2 17 9 18 9
~eigt 1 9 9 -2 11 5 13 4 14 -4 16 -2 18 -5
~eili 6 12 7 2 9 -3 14 2 18 -5
~eim> 12 5 18 2
~eime 16 10
~ein> 0 2 3 -2 5 -2 10 -3 11 2 13 -2 18 3
~eine 2 2 3 2 6 -4 7 -3 8 2 10 2 11 -2 14 2 16 2 17 -2
~einf 7 -2 9 3 16 -2 18 6
~eing 14 3 18 3
~eini 9 4 14 2 16 -3 18 2
~eink 3 2 18 2
~eins 2 9 6 15 10 -4 14 -8 18 -3
~eise 1 -2 13 2
~eiss 1 10 6 8 9 2 14 -4 15 -2 16 -4 18 -3
~eist 0 3 13 5 16 -3
~eit> 9 3 11 -2 14 -2 15 2 16 8 17 -2 18 -4
~eite 1 2 4 2 10 -2 12 -2 14 -2 16 -3 18 12
~eitp 5 -3 8 3 12 2 14 -3 18 6
~eits 14 -2 18 6
~eitu 0 4 1 2 18 -2
~eizk 11 5
~eizu 11 15 18 -6
~eken 10 -2 16 -2 17 5
~ekip 14 6 18 -2
~ekom 6 6 7 -2 9 2 14 -2 18 3
~eks> 9 3 14 -2 16 6 18 -3
~ekt> 3 2 10 12 12 -2 14 -7 15 3
~elan 6 5 14 9 18 -6
~elbe 0 4 7 -2 16 5 18 -2
~elco 18 5
~elde 1 2 9 -2 14 -3 15 8 16 -2 18 2
~ele> 5 2 9 -2 14 -3 18 7
~elec 10 5 18 5
~elen 5 -6 9 2 12 6 18 3
~elev 5 4 10 -2 12 11 18 -4
~elf> 14 -2 15 22 18 -12
~ell> 0 4 1 -3 9 -2 10 6 14 -2 16 2
~ella 1 -5 4 3 7 -2 9 -2 10 2 12 7 14 -2 17 -2 18 4
~elle 0 2 4 -2 7 3 8 -2 9 -2 10 2 14 2 17 -2
~elli 4 10 9 13 14 -3 18 -9
~ello 0 9 5 -2 8 3 9 -2 12 2 14 -2 18 2
~ells 0 -2 11 3 13 3 16 10 18 -5
~ellt 9 2 17 4 18 5
~eln> 6 -4 10 6 14 6 18 -3
~elow 9 2 12 3
~elp> 1 -4 4 2 11 2 16 2 18 4
~elpl 9 2 16 4
~els> 6 5 7 3 9 -3 14 -5 15 17 18 -9
~elt> 2 8 6 -2 9 6 13 -4 14 3 16 -2 17 2 18 -8
~ely> 9 -2 12 4 18 5
~eman 7 -2 8 -2 18 11
~embe 16 -2 18 7
~emel 14 -2 18 6
~emem 14 2 18 5
~emen 1 -3 7 6 11 2 12 2 14 4 16 2 18 -7
~emmt 14 14 18 -7
~emmu 7 2
~empf 6 3 10 16 14 -3 18 -5
~enab 17 3
~enan 17 7 18 -2
~enau 5 4 18 5
~ence 6 -3 14 11 18 -3
~ench 3 -2 8 -2 10 -2 14 7 16 3 18 4
~ency 2 6 13 -2 18 5
~end> 5 2 10 -2 11 6 14 -2 16 -3 17 2 18 3
~ende 0 4 13 2 16 -3 18 2
~endl 3 2 6 2 9 3 12 2 14 -3 16 -2 17 8 18 -4
~ends 3 -2 17 4
~enen 0 11 13 2 16 -8 18 2
~enes 1 -5 11 2 18 4
~enev 0 2 2 5 9 -2 13 -2 15 7 18 -3
~enge 6 2 14 -3 15 2 18 5
~enha 1 10 6 -2 9 -2 16 4 17 -2
~enin 6 -2 8 3 16 -2
~enke 0 3 14 -2 18 4
~enko 5 -4 17 3 18 4
~enla 2 3 17 11 18 -4
~enn> 1 -2 2 8 3 2 7 -2 9 3 10 -3 18 2
~enne 11 24 14 -2 18 -13
~ennt 1 8 10 6 16 -2 18 -3
~enou 8 17 13 -2 14 -3 18 -7
~ens> 1 -2 12 -2 13 3 17 -2 18 5
~enst 6 5 16 7 18 -4
~ent> 1 6 5 -3 7 3
~enti 6 2 7 7 8 -2 9 -2 16 -2
~entl 5 10 11 3 12 -7 18 -2
~entr 6 8 7 -2 8 -2 9 -2 10 -2 11 -2 14 5 15 3 16 6 17 -2 18 -2
~ents 1 8 14 -2 18 3
~enun 1 6 14 -2 18 2
~eone 3 6 4 -3 5 -2 9 -2 12 3 15 5
~eopl 5 -2 7 5 10 -2 12 2 15 -2 16 2
~epai 1 -2 14 4
~epar 1 -3 12 2 18 5
~epla 2 -2 7 6 9 5 16 -3 18 -4
~eply 1 2 16 -2 18 8
~epor 12 2 18 4
~epos 9 2 14 3 16 2
~eppe 1 8 6 5 7 2 9 -3 14 -5 16 2
~eps> 5 -3 10 -7 11 17 14 -2 17 -6 18 5
~ept> 13 5
~epte 8 2 11 2 14 -2 16 -2 18 4
~erad 3 2 6 2 16 -2 18 4
~eral 1 -2 7 4 9 -3
~erat 18 2
~erbo 14 3 15 3
~erbs 15 3 18 2
~erco 2 2 15 7 18 -3
~erd> 0 10 1 -3 2 16 11 -2 13 -6 16 -2 18 -6
~erde 9 5 10 2 14 10 16 2 17 8 18 -17
~erdg 0 11 12 3 18 -7
~erdr 15 7 16 2 18 -3
~ere> 10 -3 14 -3 18 8
~erei 3 2 16 -3 18 6
~eren 1 3 16 3 18 7
~eres 1 4 5 8 9 -2 12 -5 14 3 15 -2 16 7 18 -6
~erfa 7 4 13 4 14 -2
~erfl 16 3
~erga 1 4 14 2
~erge 12 -7 16 5 18 6
~erha 5 -3 7 2 12 3
~erin 1 2 16 -2 17 7 18 -3
~eris 2 2 6 2 8 9 9 -2 10 -2 14 -3 15 -2 18 -2
~erke 5 -4 6 -2 7 -2 12 2 14 5 18 4
~erla 1 -4 4 3 18 7
~erle 14 -2 18 9
~erly 8 -5 12 2 14 5
~erme 11 8 18 -3
~ermi 14 2 15 -2 16 -2 18 9
~ern> 0 7 5 -2 14 -3 18 6
~erne 2 -4 10 7 14 -2 18 2
~ernm 15 5 18 2
~erns 10 10 18 -4
~err> 4 3 18 4
~erra 1 -9 6 -4 9 3 11 5 14 5 15 -2 18 9
~erre 0 2 5 2 9 -2 12 -2 16 -3 18 7
~erri 16 3
~ers> 0 5 6 -2 9 3 15 2 16 -3
~ersa 15 3 18 4
~ersc 14 2
~erso 4 3
~ersp 5 4 12 -2 18 5
~erst 6 2 7 -2 9 4 14 7 15 -2 16 -2
~ert> 1 5 2 7 5 -2 6 -2 7 -2 9 -2 12 2 16 -3 18 -3
~erta 17 -4 18 7
~erte 18 6
~erto 16 11 18 -6
~ertu 5 6 8 -6 14 6 18 -3
~eruc 14 -2 16 -2 17 15 18 -3
~eruf 16 4 18 2
~erun 0 2 1 -2 7 8 9 -2 10 3 14 -5 18 2
~erve 4 -3 18 4
~ervi 12 4
~erwa 8 -3 10 2 12 2 16 -2 18 7
~erwe 15 -2 16 4 18 4
~ery> 7 -3 10 -2 11 -2 13 2 14 -3 17 10 18 -4
~eryb 9 -3 11 3 16 -2 18 6
~eryo 18 7
~eryt 1 6 4 -5 7 12 16 -2 17 -2 18 -4
~eryw 0 -2 4 2 16 10 18 -2
~erze 0 14 16 -9 18 -2
~erzi 4 4 18 -2
~erzl 8 3 11 3 14 -2 18 4
~esch 0 4 6 -2 9 -2 14 4 15 -3 17 -2 18 3
~esda 9 -2 14 4 18 7
~ese> 6 -8 14 7 16 26 18 -14
~eseh 18 4
~esen 6 11 14 -4 16 9 18 -7
~eser 4 -3 18 5
~esid 3 4 14 -2
~esnt 2 -2 5 -2 8 4 9 2 11 -3 12 7 13 13 14 -3 15 3 16 -2 17 -2 18 -9
~espo 4 15 13 2 14 -2 17 -2
~espr 9 -2 12 4 14 -2 17 3 18 3
~ess> 1 2 10 -2 14 -2 15 2 16 5
~esse 1 5 8 5 12 -5 14 -4 16 -2 18 9
~esst 8 -5 9 3 13 3 14 8 15 -2 17 -2 18 2
~essu 9 5
~est> 10 -2 14 -2 15 3 16 2 18 3
~este 5 2 12 -2 14 -2 16 5 18 6
~esti 9 2 11 3 14 2 18 -4
~esto 6 3 8 -4 14 -2 16 -2 17 7 18 3
~estr 1 -4 14 24 16 -2 18 -8
~etan 10 -2 14 4 18 5
~ete> 14 6
~etec 15 7 18 -3
~eter 0 7 2 -2 7 4 9 4 14 -2 16 -3
~ethi 0 3 10 -2 11 -2 13 -2 14 -5 16 3 17 12 18 2
~etin 12 -3 16 6 18 4
~etri 12 4 18 2
~ets> 5 -2 7 -2 9 -4 10 2 11 7 12 2 13 3 18 -2
~ett> 7 2 9 -2 14 13 16 -2 18 -2
~ette 5 -8 10 -2 12 11 14 -2 18 5
~etti 1 2 16 -2 18 7
~etwa 1 2 10 -2 15 6 17 2
~etwe 5 10 14 -2 17 -2
~ety> 17 2 18 4
~etzt 1 -6 6 -3 14 9 18 8
~euch 1 2 10 5 18 -2
~eue> 9 -2 10 3 14 -3 16 -2 18 10
~euen 9 3 16 2 18 5
~euer 0 7 1 -2 12 -2 14 -3 15 11
~eund 1 5 9 -2 14 2 16 -2 18 4
~eute 6 3 9 -2 16 3 18 6
~evat 5 4 10 -2 12 11 18 -4
~evel 7 7 9 5 14 8 15 -2 18 -8
~even 6 -2 8 3 14 3 16 -2
~ever 7 3 10 -2 13 -2 17 8 18 -3
~ewal 9 5 10 -2 14 12 16 -2 18 -5
~ewar 9 -7 11 14 18 -2
~ewer 9 17 14 -2 16 -2 18 -5
~ewoh 14 2 16 2 18 2
~exac 14 -2 15 2 18 4
~exce 3 2 6 2 9 4 14 -3 18 2
~expe 1 2 8 2 14 -3 16 -3 18 6
~expl 1 7 18 -3
~ext> 1 2 5 -2 7 5 10 -2 14 -4 16 4 18 2
~ezah 13 2 15 3
~fach 13 3 14 -2 18 4
~fahr 6 8 7 6 8 -3 12 8 15 -2 16 -2 18 -7
~fall 6 -5 14 3 16 3 18 5
~fami 10 -2 14 -5 16 -3 17 4 18 9
~fan> 10 8 18 -3
~farb 6 -2 7 -2 14 4 18 4
~fass 2 3 6 2
~fast 6 3 7 2
~fath 4 5
~faul 9 2 11 4 15 -2 18 -2
~fege 18 5
~fehl 7 -2 10 -2 13 3 14 15 15 2 16 -3 18 -4
~feie 17 -2 18 5
~fekt 8 -3 10 14 12 -2 14 -9 15 4 16 4 18 -3
~fell 4 2 10 4 13 5 18 -3
~fen> 4 -2 6 2 11 -2 14 -5 15 6
~fenc 6 -3 14 11 18 -3
~fene 0 10 1 -4 16 -6 18 2
~fens 14 4 16 8 18 -4
~fern 10 10 18 -4
~fest 8 2 14 -3 18 5
~fety 17 2 18 4
~feue 0 8 1 -2 12 -2 14 -2 15 13 16 -3 18 -3
~few> 7 -2 9 4 11 2
~ffe> 3 2 5 -2 8 4 16 -6 18 5
~ffen 0 7 1 -3 3 2 6 2 7 2 10 -2 14 -3 16 -4 18 4
~ffic 9 2 10 3 14 -4 18 7
~ffit 16 7
~ffne 5 -4 7 -2 12 2 15 4 18 4
~fft> 1 2 18 3
~fgar 7 12 9 -3 18 -5
~fgef 7 2 9 -2 14 -3 18 6
~fic> 9 2 10 4 14 -3 18 2
~fice 14 -2 18 7
~figh 3 10 6 -2 7 -2 10 -2 17 7 18 -3
~fill 7 6 9 -6
~find 7 2 18 6
~fini 15 4
~fire 1 3 2 -2 7 -2 10 -2 11 2 13 -2 14 3 15 7
~firm 4 3 5 -3 12 4 18 3
~fiti 16 7
~five 18 6
~fkas 15 7 18 -2
~flam 1 5 13 3 18 -3
~flas 10 4 14 4 16 10 18 -8
~flat 0 -2 3 7 4 2 7 -5 9 -2 11 3 14 -2 18 5
~flic 4 3 9 -2 12 4 18 3
~flie 7 -2 9 3 10 3 14 6 16 7 18 -10
~floa 7 17 16 5 18 -9
~floo 5 4 12 2 16 -2 17 3 18 -5
~flow 9 -3 14 -2 15 -2 16 20 18 -2
~flur 2 9 15 3 18 -3
~flus 9 14 18 -4
~flut 9 4 16 -4
~fnen 5 -4 7 -2 12 2 18 6
~fob> 15 6 18 -2
~food 3 2 6 2 9 4 14 -3 18 2
~foot 6 13 14 -4 16 -2 18 -2
~for> 5 3 9 2 10 2 12 -2 14 -2 18 4
~fore 4 -3 5 -3 6 3 9 -2 16 -2 18 10
~form 9 -3 10 8 11 3 14 -2 15 -4 16 -2 18 3
~foto 18 9
~foun 6 2 7 19 9 3 10 -2 11 -2 15 -2 16 -3 17 -3 18 -5
~four 6 3 7 3 14 -3
~frag 17 3
~frau 3 2 5 3 12 2 18 -3
~freu 1 4 9 -2 18 7
~frid 9 -2 13 6
~frie 3 2 6 2 9 4 13 3 14 -4
~from 2 2 6 -2 7 8 9 -2 14 2 16 2
~fron 6 9 8 -5 9 -2 10 -2 14 3 16 2 17 8 18 -4
~fruh 5 -3 14 2 16 3 18 7
~fter 14 6 18 2
~ftig 9 -2 14 -2 16 2 18 3
~fuge 14 22 18 -13
~full 1 11 6 -2 7 -2 9 2 10 -3 11 -2 12 -2 14 13 15 -2 16 -4 17 7 18 -10
~funk 2 6 10 16 12 -2 13 3 15 -2 18 -10
~fur> 9 7 10 -2 14 -2 18 3
~fuss 5 2 6 2 8 -4 9 2 14 8 16 -4
~futz 7 -2 9 5
~fzug 12 14 14 -2 18 -3
~gabe 1 3 16 -2 18 3
~gain 1 -3 2 -4 3 2 7 -2 8 -2 9 -2 10 5 12 5 14 2 17 -2 18 5
~gang 6 2 8 -5 14 3 16 3 18 3
~ganz 7 -3 9 9 14 -2 16 -2 17 2
~gara 6 4 9 -3 10 3 14 2 15 -2 16 8 18 -5
~gard 14 2 15 -2 18 6
~gart 1 -5 9 7 18 2
~gas> 0 5 18 5
~gasa 0 2 17 2
~gasg 18 2
~gash 0 2 1 -3 11 3 13 4 18 -4
~gasz 0 -2 15 4 18 2
~gate 10 5 14 -3 16 7 18 -2
~gave 6 21 14 -4 16 -4 18 -4
~gebe 1 3 18 4
~gebr 6 3 9 12 14 -2 16 -3 18 -4
~geeh 9 -2 12 -2 18 5
~gefa 5 2 6 2 9 -2 14 3 18 2
~gefu 2 3
~geha 5 -8 12 14 17 2 18 -3
~gehe 10 2 18 2
~geht 8 2 14 4 15 2 16 -2
~gehw 14 6 18 -2
~geki 14 6 18 -2
~gel> 2 2 3 -6 5 -5 6 13 12 7 14 -4 16 -2 17 10 18 -9
~gela 6 3 12 -2 14 4 15 15 16 7 18 -17
~gelb 0 4 7 -2 16 5 18 -2
~geme 14 -2 18 6
~gen> 1 3 3 2 7 -4 9 3 14 -4 15 -2 16 6 18 -2
~gena 5 4 18 4
~genc 2 6 13 -2 18 5
~gend 10 -2 11 12 14 -2 17 8 18 -6
~gens 9 3 15 3 18 -3
~gent 5 4 7 -2 12 -3 14 8 18 2
~gepl 7 8 9 -2 14 -2
~ger> 0 3 3 6 8 -3 9 -2 10 7 14 -3 15 -2 16 -2
~gera 3 2 6 2 16 6
~geri 2 2 6 2 8 9 9 -2 10 -2 14 -3 15 -2 18 -2
~gern 5 -2 8 3 18 2
~gers 8 2 15 7 18 -4
~geru 9 -3 14 -3 16 8 17 11 18 -4
~ges> 5 7 8 16 9 4 10 3 12 -7 14 -5 15 -2 16 -2 18 -7
~gesc 0 6 6 -2 13 2 14 2 15 -3
~gese 6 13 14 -5
~gesp 4 -2 9 -2 12 3 14 -2 15 14 16 -2 17 6 18 -8
~gest 1 -3 6 2 8 -3 14 12
~get> 1 -2 2 -2 4 4 5 5 8 4 9 -4 11 -2 14 -3 18 4
~geta 9 6 10 3 14 2 16 -2
~getr 6 5 14 -2 17 2 18 -2
~gets 9 -6 11 9 13 4
~gett 1 2 16 -2 18 7
~gewa 11 2 14 9 18 -4
~gger 0 6 14 -2
~ggs> 16 6 18 -2
~ghbo 1 -6 5 -5 6 -4 14 -2 16 2 17 10 18 5
~ght> 2 -2 3 4 5 -2 7 -2 8 -2 10 7 11 4 15 -4 16 -6 17 13 18 -9
~ghte 14 -2 18 9
~ghti 3 14 7 -2 10 -2 17 8 18 -8
~ghts 10 6 17 -7 18 5
~gier 0 3 10 3 14 -2 18 2
~ging 1 14 2 2 9 -2 14 -4 16 -3 18 -4
~givi 7 -2 9 6 15 3 18 -3
~glas 4 2 6 -3 8 3 14 -11 16 11
~glei 3 2 18 2
~glic 5 3 18 2
~glov 5 -2 9 2 12 -7 16 -4 18 13
~gluc 8 2 11 7 14 -2 18 3
~gnet 6 7 9 4 18 -5
~goin 1 3 10 -9 11 20 15 -2 18 -4
~gone 1 12 8 3 9 -2 14 -2 16 -5
~good 8 -2 16 -3 18 9
~got> 2 14 12 11 13 -7 16 -2 18 -9
~gove 15 5 18 2
~graf 16 7
~grea 6 5 7 -3
~gree 14 4
~gros 8 2 14 -2 16 -2 18 3
~grou 5 5 12 -4 14 4 16 2 18 -2
~grus 7 -2 14 4 16 -2 18 3
~gstu 8 8 14 -2
~gush 7 4 9 -3
~gut> 1 6 14 -2 18 3
~gute 0 7 4 2 5 4 6 3 8 -2 16 -2 18 -3
~habe 7 2 15 9 18 -2
~had> 3 -2 4 -6 6 3 7 -2 9 2 18 12
~hadi 14 9 18 -2
~haft 9 -2 14 -2 16 2 18 3
~hahn 0 2 7 3 18 -3
~half 5 15 9 -2 10 2 13 4 14 2 18 -10
~hall 2 -4 7 3 9 -2 10 7
~halt 2 5 7 -3 9 2 10 7 14 3 16 -2 18 -6
~han> 1 2 16 -3 18 4
~hand 1 11 5 3 14 -3 16 -2
~hang 6 -2 9 -2 12 4 14 -7 15 2 16 9 18 3
~hank 1 -3 8 -2 11 2 14 -4 18 9
~happ 5 6 10 -2 12 -2 16 -2 18 9
~has> 1 4 3 4 5 5 6 6 9 4 10 -2 11 -2 13 -2 14 -3 15 -2 16 -2 17 -2 18 -7
~hat> 2 4 5 -4 7 3 9 -2 10 3 11 -2 13 -2 15 -2 17 -2
~hatt 4 -2 5 4 12 -2 18 6
~haus 1 3 6 -2 7 -2 8 9 17 -2
~have 1 5 7 -2 18 7
~hbar 0 4 3 -4 4 -2 14 -2 17 9 18 -2
~hbec 9 2
~hbod 1 3
~hbou 1 -6 5 -5 6 -4 14 -2 16 2 17 10 18 5
~hday 5 7 18 3
~head 0 8 7 -8 9 8 16 -2 17 2 18 -4
~hear 4 -3 5 7 6 2 12 -4 14 -2 16 -2 17 2 18 4
~heat 0 -2 2 -2 11 15 13 4 14 -3 18 -3
~heck 5 3 7 -2 12 -2 18 4
~hed> 1 5 9 -2 10 -2 11 2 12 5 14 -3 15 12 16 -3 18 -10
~heib 6 3 8 6 16 -3 18 -2
~heid 1 3 18 4
~heis 10 3 13 3 14 -2 16 -2 18 2
~heit 18 7
~heiz 0 -4 9 -2 11 15
~hell 5 -2 8 3 12 3 18 4
~help 1 -4 4 2 11 2 16 2 18 4
~hen> 9 4 16 -2 18 3
~hene 0 4 2 4 9 -2 14 -2 15 5 16 -3
~henk 18 2
~her> 4 4 5 4 6 -2 8 -2 9 -3 10 -2 12 -2 13 2 14 -2 15 8 17 -2
~herb 14 -2 15 3 16 2 18 2
~herd 0 10 1 -3 2 15 11 -2 13 -5 16 -2 18 -6
~here 5 2 10 -3 15 -2 16 2 18 5
~herm 11 17 18 -7
~herr 4 2 9 -2 18 7
~hers 14 5 18 4
~heru 1 -3 7 10 10 3 14 -5 16 4 18 -2
~herz 4 4 8 3 11 2 14 -2
~hes> 6 2 8 5 10 3 14 -6 15 -4 16 14 18 -6
~heut 5 -3 6 4 16 3 18 6
~hey> 6 4 14 -2 16 -5 17 14 18 -2
~hgeb 6 7 10 4 14 -5
~hich 10 12 18 -4
~hick 1 3 9 2
~hied 1 8 14 -2 18 3
~hier 5 6 8 3 11 -2 12 -2 14 -4 15 3 16 4
~high 6 16 9 -2 11 2 14 -8 16 -5 18 3
~hild 1 -2 3 3 6 -3 14 4 15 2 16 2 17 -3 18 3
~hile 3 2 9 -3 18 4
~hilf 1 2 5 4 8 3 10 -2 12 -2 17 -2
~hind 0 2 5 4 13 -2 14 2 16 3 18 -3
~hine 0 -2 2 3 9 -2 13 19 14 -2 16 -2 17 -2 18 -6
~hing 1 2 4 -2 5 -2 7 5 8 4 9 -3 10 -2 11 -2 12 -2 14 -3 15 -2 17 4 18 3
~hink 4 8 9 -4 14 -2 18 2
~hint 3 2 7 -2 12 4 14 -3 16 2 18 3
~his> 3 2 4 3 5 7 7 2 9 2 10 -2 14 -5 15 -2 16 -2
~hiss 0 11 13 -4
~hit> 0 14 3 2 6 5 9 -2 14 -3 18 -6
~hlaf 14 2 17 10 18 -5
~hlag 2 2 3 -4 6 -2 7 -2 8 4 16 -2 17 10
~hlec 0 3 7 -2 9 7 18 -2
~hlen 8 -3 14 9 16 -2 18 5
~hler 10 5 13 4 14 -2 15 3
~hlie 13 3 14 6 15 -2 17 -2 18 3
~hlos 8 5 14 -3 15 5 18 3
~hlsc 13 12 18 -3
~hlt> 1 -5 7 -3 9 -2 13 4 15 4 18 9
~hlus 7 -5 8 16 9 2 10 -2 14 -4 15 8 16 -2 17 -2 18 -2
~hmas 13 7 18 -2
~hmel 1 2 15 12 18 -3
~hmen 9 -2 14 -2 18 6
~hmor 2 2
~hnar 8 -2 14 2 18 3
~hne> 8 19 9 -2 13 3 14 -2 15 -2 16 -2 18 -7
~hnel 12 2 18 5
~hnen 12 2 15 7 18 -2
~hner 14 2 16 2 18 2
~hnun 0 -2 8 5 9 -2 11 5 14 -4 16 -2
~hnzi 11 5 18 -2
~hob> 13 2
~hoch 7 13 9 -8 17 2
~hock 2 3 18 3
~hof> 1 2 6 2 7 -2 9 4 14 4 15 2 17 4 18 -12
~hoff 5 -2 8 4 16 -6 18 6
~hofl 4 3 18 4
~hole 14 18 16 -3 18 -7
~holi 6 -2 8 2 14 -3 18 7
~holt 5 11 14 -3 18 -3
~home 7 2 14 -2 18 5
~hon> 7 3 9 -2 12 3 18 3
~hone 14 -2 15 8 16 4
~hool 8 2 11 2 14 -2 16 -2 18 4
~hop> 18 6
~hope 13 2 18 7
~horn 18 5
~hort 2 3 7 4 9 -2
~hose 7 5 9 7 14 -2 18 -3
~hoss 0 11 12 3 18 -7
~hot> 1 2 7 -2 10 -2 11 8 13 2 17 -2
~hoto 8 -2 9 -2 11 5 14 -2 15 -2 17 2 18 6
~houg 0 6 3 -2 13 -2
~houl 18 8
~hour 5 16 9 -2 12 -5 14 -2 16 4 18 -4
~hous 6 6 7 -2 9 4 14 -3 18 3
~hout 8 2 16 -2 17 10 18 -3
~how> 2 4 6 -2 10 2 15 -2 18 4
~howe 7 -8 9 14
~hows 11 4 12 6 13 5 15 -2 18 -4
~hran 9 -2 10 -2 13 9 14 6
~hrbr 7 -7 14 3 18 7
~hre> 9 5 10 3 14 -3 18 2
~hree 12 -2 16 5 18 5
~hren 6 8 7 7 14 5 15 5 16 -4 18 -11
~hrer 6 5 14 3 18 -3
~hrfa 14 -2 18 6
~hroo 3 10 6 -2 7 2 10 5 14 4 18 -8
~hrou 7 12 9 -5
~hrra 8 -5 14 3 16 4 18 4
~hrst 12 14 16 -3 18 -7
~hrt> 7 -2 9 3 17 2
~hrte 9 -2 12 -2 18 5
~hte> 1 2 10 -3 12 -2 16 5 18 3
~hter 0 8 3 2 13 -4 14 -2 16 -2 17 -2 18 7
~htig 5 -2 8 3 12 2 16 -5 18 6
~htin 3 14 7 -2 10 -2 17 8 18 -8
~hts> 1 5 3 -2 9 -2 15 -2 16 -3 17 9
~htun 7 -6 9 6 18 2
~huge 4 -2 6 6 14 3
~hule 15 2 18 4
~hund 9 -3 15 -2 16 19 17 4 18 -8
~hurt 4 -5 9 -2 14 5 18 8
~husb 3 -6 4 2 18 9
~hut> 5 10 15 -2 17 9 18 -9
~hwar 1 7 6 -2 9 -2 14 13 16 -2 18 -7
~hweg 14 6 18 -2
~hwem 9 2
~hwer 4 4 8 -8 14 14 18 -4
~hwin 0 5
~iato 7 3 11 14 16 -3 18 -4
~ibe> 6 3 8 6 16 -3 18 -2
~ible 11 4 16 6 18 2
~ibt> 7 -6 9 -3 14 -2 18 16
~ice> 3 -2 5 -4 6 3 10 -2 12 2 14 -4 16 -3 18 16
~iced 0 5 9 -2 13 8 14 -2 18 -2
~ices 18 2
~ich> 16 -3 18 4
~iche 1 -3 6 -2 7 -3 9 -4 12 -2 14 11 15 -2 16 -3 17 3 18 5
~icht 1 2 7 -2 9 2 11 3 13 2 15 -2 16 -2
~ick> 6 4 8 9 14 -5 15 -2 17 2 18 -3
~icke 12 5 18 -2
~icks 6 12 18 -5
~iday 8 2 14 -2 18 8
~ide> 1 5 3 3 5 2 7 -3 9 3 14 -2 18 -3
~ided 18 3
~iden 14 -2 16 3 18 2
~ider 9 -2 10 10 14 2 15 -2 16 -3
~idew 7 -3 9 8 14 6 16 -2 18 -3
~idge 9 -3 13 7
~idin 3 15 18 -7
~idor 14 -3 16 4 17 8 18 -4
~ids> 6 4 7 -6 16 -2 17 7
~iece 6 3
~iech 0 6 18 -3
~iede 1 6 5 2 10 -2 14 -3 15 -2 16 -2 18 9
~ief> 6 -3 14 4 16 5 18 -3
~iefg 7 12 9 -3 18 -5
~iefk 15 7 18 -2
~iege 5 -5 6 12 9 -2 10 -3 12 10 14 -4 16 9 18 -9
~iegt 16 9 17 -2
~ieht 1 15 13 2 14 -2 18 -7
~iele 5 -3 12 4 14 -3 18 7
~ielp 9 2 16 4
~iema 5 -2 10 2 12 2 18 5
~ien> 7 5 9 -8 10 -2 14 -3 16 2 17 4 18 3
~iend 3 2 6 2 9 4 14 -3 18 2
~ienu 1 6 14 -2 18 2
~iept 13 5
~ier> 0 -2 4 -2 5 5 8 2 9 -2 12 -2 14 -3 15 2 16 3 18 7
~iere 18 3
~iert 7 -2 10 2 16 5 17 -3
~ieru 0 3 18 3
~ies> 14 -4 16 -2 17 17 18 -2
~iese 6 -9 14 6 16 32 18 -16
~iess 9 3 13 2 14 5 15 -2 17 -2
~ife> 3 5 4 9 17 -3 18 -2
~iff> 15 2
~ifft 1 2 18 3
~ift> 5 2 10 -3 12 16 14 -2 16 2 17 -2 18 -4
~ige> 1 3 5 -5 12 5 14 4 16 -2
~igen 1 -2 12 -3 16 6 18 3
~igh> 6 16 9 -2 11 2 14 -8 16 -5 18 3
~ighb 1 -6 5 -5 6 -4 14 -2 16 2 17 10 18 5
~ight 1 -5 2 -2 3 8 5 -2 7 -2 8 -2 10 8 11 4 15 -4 16 -5 17 9 18 -5
~ign> 4 -3 6 5 9 -2 14 4 16 4
~igt> 1 6 11 3 13 2 16 -3
~ihre 13 2 14 -3 18 5
~ike> 6 -3 9 -2 14 -2 15 12
~ikes 10 3 18 4
~ild> 3 4 4 2 6 -4 14 4 15 2 16 3 17 -2 18 -2
~ilde 0 11 7 -3 9 2 14 -2 17 6 18 -6
~ildi 1 -3 7 -2 8 7 9 2 10 2 14 -5 18 2
~ildr 1 -2 17 -2 18 5
~ile> 6 -9 9 -3 14 12 16 4
~iler 0 2 7 3 9 -3 11 10 15 -2 18 -4
~ilet 9 10 18 -4
~ilfe 1 2 5 4 8 3 10 -2 12 -2 17 -2
~ilie 10 -2 14 -5 16 -3 17 4 18 9
~ilin 6 11 7 6 9 -3 10 -2 14 3 16 -2 18 -6
~ill> 4 -2 7 -2 10 -2 15 -2 18 7
~illi 9 -2 17 6 18 -2
~ills 7 5 9 -5
~ime> 6 3 7 -2 16 -2 17 -2 18 10
~imer 16 10
~imes 18 3
~imme 5 -2 8 -4 9 -3 10 14 12 -2 13 -2 15 -2 16 -3 18 6
~immi 6 2 14 -5 16 4
~immt 13 5 18 2
~ince 9 10 12 2 14 -2 18 -5
~ind> 0 2 14 4 17 -2 18 3
~inde 0 3 6 -2 8 -2 12 3 18 5
~indi 12 7 17 -3 18 4
~indo 6 4 14 4 16 2 18 -4
~ine> 0 -2 2 11 3 3 6 -7 7 -2 10 -3 11 -2 13 5 14 3 15 -2 16 6 18 -8
~inem 0 10 7 -3 8 12 14 -7 16 -7 18 2
~inen 5 -4 6 -2 7 -4 8 -2 10 6 12 5 14 2 16 -2 17 -2 18 6
~iner 5 4 6 3 18 -5
~infa 4 4 5 -2 7 -2 9 4
~infe 18 5
~info 9 -2 12 2 18 4
~ing> 6 3 7 2 14 -2 17 2 18 -5
~inga 8 -5 14 5 16 3 18 2
~inge 4 2 5 -2 6 -2 8 12 9 -2 10 -3 11 6 12 -2 14 -5 16 -2
~ings 18 3
~inig 9 4 14 2 16 -3 18 2
~inin 6 15 14 -4 18 -5
~inis 15 4
~inju 4 4 9 -2 18 4
~ink> 4 6 7 4 9 -5 14 -2 18 2
~inko 3 2 18 2
~inks 3 2 14 -2 16 6
~inkt 9 4 10 3 12 -2 14 -2 15 5 16 7 18 -5
~inne 5 3 9 4 16 -4
~ins> 1 19 6 -2 7 -3 8 12 9 -2 10 -2 11 -2 15 -2 16 6 17 -2 18 -16
~insi 13 2 18 3
~inst 1 -3 6 12 7 -3 9 3 14 -7 15 3 16 -5 18 2
~insu 1 -4 2 -2 7 2 10 2 18 4
~int> 14 7
~inte 1 -2 2 -2 7 -2 10 2 12 3 14 3 15 3
~intm 9 2 14 -2 17 2 18 3
~into 1 -4 3 10 8 5 9 -2 14 -6 16 3 18 -3
~inut 5 5 7 4 9 -3 15 3 18 -2
~ion> 2 3 9 -2 10 4
~ipe> 0 7 7 4 18 -3
~ippi 7 3 9 6 18 -2
~ippt 14 6 18 -2
~ips> 4 8 7 -2 9 8 10 6 13 -3 18 -7
~ird> 4 -2 7 6 10 -2 11 -3 13 3 14 -5 15 -2 17 3 18 5
~ire> 1 3 7 -2 11 2 13 -2 14 3 15 7 17 -2
~irec 6 -4 12 2 16 4 18 6
~irek 3 3 18 3
~irem 1 -6 11 5 16 4
~ires 2 2
~irma 4 3 18 4
~irne 10 11 18 -3
~irro 5 -5 12 5 18 4
~irs> 1 10 2 3 3 6 4 -3 5 -2 6 2 7 10 9 -3 10 -2 11 -2 14 -6 15 -2 16 -4 17 4 18 -8
~irth 5 7 18 3
~irty 0 2 13 3 14 8 16 -2 18 -5
~irwe 1 -7 16 9
~isch 0 2 5 3 6 -2 9 9 10 -2 18 -4
~ise> 12 5 18 -2
~ish> 6 -2 14 -2 16 13 18 -3
~ishe 0 -2 9 -2 10 -2 11 -2 15 15 16 -2
~ispl 12 6 13 5 18 -4
~iss> 7 -2 9 4 10 -2 13 2 14 8 18 -2
~isse 6 12 8 6 10 -2 14 -7 15 -2 18 -2
~issi 0 9 6 -3 13 -4 14 10 16 -2 18 -2
~isst 1 13 6 11 9 -2 10 3 14 -6 16 -5 18 -6
~issv 9 -2 17 2 18 3
~ist> 7 -2 8 -2 10 3 14 9 15 2 16 -3 17 -2 18 -3
~iste 1 7 2 14 6 2 8 -2 9 -3 14 -5 15 5 16 -2 18 -11
~isun 7 2 18 4
~itbe 14 2 16 2 18 2
~itbr 1 2 17 3 18 3
~itch 3 -2 7 2 10 9 14 -2 15 -2 18 3
~ite> 2 3 9 -2 10 -2 13 -2 14 -3 16 -2 17 -2 18 13
~ited 9 -2 10 2 15 2 18 5
~iter 1 2 4 2 16 -2 18 5
~ith> 0 -2 5 -2 7 -2 9 -2 12 3 17 8 18 6
~itho 8 3
~iti> 16 7
~itpu 5 -3 8 3 12 2 14 -3 18 6
~its> 1 6 5 -3 6 4 7 5 8 8 9 -3 10 -2 11 2 14 -6 15 -2 16 -2 17 -2 18 -3
~itte 0 4 5 -5 6 -2 7 -2 11 5 12 2 14 3
~itti 3 9 17 -3
~ittl 12 3 13 2
~ittw 5 -4 6 3 12 -2 18 10
~itun 0 4 1 2 18 -2
~ity> 10 7 18 -2
~itze 7 -3 8 2 9 3 18 2
~itzt 2 32 7 -5 9 3 10 -4 14 -3 15 -2 16 -3 18 -10
~ive> 6 -2 10 -2 11 -2 12 3 13 2 14 11 15 -2 16 -2
~ived 9 3
~iver 7 -10 18 14
~ives 9 4 14 -2 18 3
~ivin 9 5 15 3 18 -3
~izko 11 5
~izun 11 15 18 -5
~jahr 1 -3 7 -4 12 -2 14 10 15 5 16 -2 18 5
~jede 7 -3 8 18 9 3 16 -2 18 -7
~jema 5 -3 7 -2 8 -2 10 -2 12 2 16 2 18 10
~jetz 2 2 6 -3 14 4
~join 6 4 16 2
~jure 4 4 9 -2 18 4
~just 6 9 8 5 14 -4 15 -4 16 -2 17 3 18 -2
~kabe 2 4 6 -2 10 4 16 5 18 -4
~kann 5 -3 7 6 8 3 10 -2 16 -2 17 4 18 2
~kapu 6 -2 8 -4 9 3 14 7 15 -2 18 4
~kast 1 -2 2 21 6 -2 8 -2 9 3 10 -4 11 -2 15 2 17 -2 18 -8
~kay> 6 3 18 3
~kdos 2 2 10 5 18 -2
~ked> 1 -2 3 2 5 4 10 -2 11 -2 15 7 16 -2 17 -2 18 -3
~keep 1 -2 5 -3 9 -2 10 -8 11 15 14 -3 15 10 17 -2 18 -2
~kein 1 -2 6 -2 7 -2 9 9 10 10 11 7 12 -2 13 3 14 -3 15 -2 17 2 18 -11
~kel> 6 -2 7 -2 9 17 10 13 14 5 15 -2 16 -5 18 -15
~kell 0 3 4 -2 7 5 9 -4 10 4 11 -2 14 -3 16 4
~kelt 6 -3 9 12 12 2 14 7 16 -2 18 -7
~ken> 4 2 8 -3 9 -3 14 2 15 -2 16 5 17 -2
~kend 10 -2 16 -2 17 5
~kenn 8 -2 14 2 18 6
~ker> 0 6 5 -3 6 -2 12 2 14 11 17 -3 18 -2
~kert 5 -6 11 5 12 6
~kes> 0 2 5 -2 8 -2 11 -2 12 12 13 6 14 4 15 -2 16 -3 17 5 18 -12
~ket> 7 2 10 4 11 4 15 -2 16 -2
~kets 7 -2 10 4
~key> 8 7 14 -3 15 3 17 -2 18 3
~kids 6 4 7 -6 16 -2 17 7
~kill 4 2 17 3 18 -2
~kind 6 -2 16 -2 18 8
~king 3 5 5 -3 6 3 7 -3 9 3 10 2 12 2 16 4 18 -8
~kipp 14 6 18 -2
~kitc 3 -2 7 2 14 -2 18 8
~kite 18 4
~klar 5 -8 9 -2 12 8 18 3
~klem 14 15 18 -7
~klin 1 2 5 11 9 -2 10 -2 15 8 18 -7
~knal 17 5 18 -2
~knif 3 4 13 2 17 -2 18 2
~knis 1 8 2 16 6 -2 8 -2 14 -4 15 6 16 -2 18 -11
~knob 0 6 11 4 13 3 18 -4
~know 8 -5 15 -2 18 9
~komm 5 3 6 2 7 3 8 3 10 -2 12 2 14 -4 15 -2
~komp 6 3 7 4 14 -2 18 -2
~kon> 5 -2 6 -3 14 6 18 7
~konn 18 3
~kopf 4 2 7 -7 9 8
~korp 11 5
~kost 5 -4 17 3 18 4
~kruf 10 2 14 -2 16 2 18 7
~kuch 1 2 6 2 7 6 9 -2 16 -3
~kuhl 13 12 18 -3
~kund 12 -3 14 2 16 6 18 3
~kurz 9 -2 10 8
~kwun 8 3 11 3 14 -2 18 4
~lace 9 -2 14 2 18 5
~lack 1 8 4 -4 5 -4 10 13 12 4 14 4 16 -2 18 -10
~lag> 2 3 6 -3 14 7
~lage 4 3 7 -2 8 4 10 -2 14 -3 15 8 16 -3 18 3
~lagt 3 -7 17 15
~lame 1 5 18 -3
~lamm 5 3 13 3 14 -3
~lamp 2 9 10 13 12 -4 14 -2 18 -4
~lan> 15 2 18 5
~lanc 18 4
~land 6 2 10 2 14 4 16 -3
~lane 18 2
~lang 12 2 16 -2 17 9
~lans 18 5
~lant 3 2 9 -3 18 4
~laps 14 3 18 -2
~lar> 1 -4 4 3 5 -4 6 3 7 -2 9 -3 12 3 14 -2 16 2 17 -2 18 8
~larg 6 -2 7 -3 9 9 14 2 15 3 18 -3
~larm 1 4 5 6 9 -2 10 -3 12 -2 14 -2 15 7 16 -2 17 11 18 -10
~lass 6 -2 8 4 11 5 12 3 14 -4 16 2 18 -5
~last 5 -2 7 -3 9 -2 14 5 16 4 18 4
~lat> 0 -2 3 7 7 -5 9 -2 11 3 18 5
~late 5 2 9 -4 11 2 14 -5 15 -2 16 -2 17 5 18 8
~latt 6 4 14 5 16 -4
~latz 7 2 9 4 14 -2 16 2 18 3
~laub 1 -4 4 2 16 3 18 4
~lauf 9 3 14 -2 15 7 16 2 18 -3
~laun 13 15 18 -6
~laut 17 9 18 -3
~lay> 12 6 13 5 18 -4
~lcom 18 5
~lcon 4 -2 5 5 9 -2 14 -3 16 5 18 5
~lder 0 8 1 3 9 -2 14 -2 15 8 16 -3 17 4 18 -7
~ldet 9 3 14 -2 18 5
~ldin 1 -3 2 -2 6 5 7 -2 8 6 10 2 14 -7
~ldre 1 -2 17 -2 18 5
~leak 9 13 13 2 18 -7
~lean 0 2 4 2 6 2 18 -2
~lear 7 -3 9 6 14 -2 15 -2 16 4
~leas 4 -3 8 -2 9 2 12 -2 16 3 18 6
~leav 1 3 16 4
~lebe 14 -3 16 -2 18 7
~lech 0 2 7 -2 9 6 18 -2
~leck 14 3
~lect 10 5 18 5
~led> 1 7 5 -3 12 -2 14 -2 16 19 18 -13
~leed 4 2 11 7 18 -4
~leep 17 -5 18 6
~leer 1 2 12 4 16 3 18 -3
~left 1 -9 2 3 3 -3 5 -2 8 -2 10 3 11 2 12 -4 13 -2 14 -5 15 5 16 9 17 -2 18 8
~leib 10 2 16 2 18 -2
~leic 3 2 6 -3 14 6
~leid 9 -2 10 10 14 2 15 -2 16 -3
~leim 7 -2 16 11 18 -4
~leit 0 4 4 4 18 -3
~lemm 14 16 18 -7
~len> 5 -2 6 -3 8 -2 14 9 17 2 18 3
~lent 3 2 6 2 9 4 14 -3 18 2
~ler> 0 3 4 -2 5 3 6 -2 7 4 9 -2 10 4 11 2 14 -2
~lert 5 6 18 -3
~les> 5 -4 6 -2 8 -2 12 3 15 3 16 8 17 -2 18 2
~let> 5 10 9 6 18 -5
~lett 6 2 7 4 15 2 18 -4
~letz 1 -6 14 7 18 9
~leuc 1 3 10 5
~leut 5 2 9 -2 14 -2 18 2
~leva 5 4 10 -2 12 11 18 -4
~leve 7 7 9 5 14 7 15 -2 18 -8
~lfe> 1 2 5 4 8 3 10 -2 12 -2 17 -2
~lich 1 3 9 -2 10 2 17 2 18 2
~lick 8 9 12 3 14 -7
~lida 6 -2 8 2 14 -3 18 7
~lieg 5 -2 6 5 9 -2 12 3 14 -2 16 14 17 -2 18 -5
~lien 7 6 9 -8 14 -3 16 2 18 5
~lier 0 -2 4 -3 18 10
~lies 6 -7 7 -2 9 2 13 2 14 8 15 -2 16 4
~lift 5 2 10 -3 12 16 16 2 17 -2 18 -5
~ligh 1 -5 2 -2 5 -2 9 -2 10 6 11 11 12 5 13 3 14 7 15 -2 16 -4 18 -9
~like 6 -3 9 -2 18 7
~limb 6 3 14 -2
~line 2 26 9 -2 10 -5 16 -2 18 -6
~ling 4 2 6 11 7 4 10 -2 12 -2 15 2 16 -3 18 -9
~link 1 -2 5 11 9 -2 10 3 15 4 16 -2 18 -5
~lish 18 5
~lit> 6 8 7 -7 9 7 14 -2 18 -2
~lite 2 6 13 -2 14 -3 18 4
~litt 12 3 13 2
~litz 2 37 9 -2 10 -5 14 -3 15 -2 16 -3 18 -12
~live 2 2 9 2 12 2
~lkon 5 -2 6 -3 14 8 18 6
~llap 14 3 18 -2
~llar 1 -5 4 4 7 -2 9 -2 10 2 16 3 17 -2 18 9
~lle> 1 2 7 -4 9 4 14 6 16 -4 18 4
~lled 1 7 5 -3 12 -2 14 -2 16 19 18 -13
~llei 7 -2 16 11 18 -4
~llen 6 -4 14 7 18 2
~ller 0 2 4 -2 7 4 9 -2 10 3 11 -2 16 2 18 2
~lles 5 -4 7 2 9 -3 12 5 14 -2 18 9
~llin 4 7 9 8 14 -4 16 -2 17 3 18 -6
~llo> 5 -2 8 3 12 2 16 -2 18 3
~llow 0 9 1 -2 9 2 10 -2 11 5 15 -2 18 -2
~llra 1 6 14 -2
~lls> 0 -2 4 -2 6 -3 9 -3 11 2 13 3 14 -2 16 8 18 2
~llt> 7 -2 9 6 14 -2 16 2 17 2 18 6
~llte 10 3 16 2
~lly> 6 17 7 -3 9 5 14 -2 16 -2 18 -3
~lmas 13 4
~loat 7 17 16 5 18 -9
~lobb 6 -4 14 5
~loch 7 -8 9 3 14 8
~lock 1 -2 4 -2 5 3 6 -2 8 2 10 -2 11 -2 14 5 15 19 16 -2 17 -2 18 -10
~lode 1 2 9 21 14 -5 18 -8
~long 6 2 18 5
~lood 1 -3 2 -2 9 2 10 4 18 2
~look 2 -4 9 -2 10 4 14 -3 16 -2 18 10
~loor 4 2 5 6 7 2 12 3 17 4 18 -9
~loos 6 -3 9 3 11 2 14 6 16 -2 18 -2
~lose 8 -3 9 -2 14 14 18 -2
~loss 8 4 14 -3 15 5 18 3
~lost 6 -2 10 4 14 2 15 10 16 -2 18 -4
~lots 14 -5 16 3 17 4 18 3
~loud 8 -4 13 4 14 -2 17 13 18 -5
~love 5 -2 12 -6 16 -4 18 18
~low> 0 9 1 2 2 -2 7 -2 9 2 12 5 13 -2 14 -3 16 4 18 -5
~lowe 1 -2 9 2 10 -3 11 5 14 -2 15 -4 16 14
~lowi 0 10 9 -3 16 5 18 -3
~lowl 18 4
~lpla 9 2 16 4
~lrau 1 6 14 -2
~lrea 12 2 14 -2 18 4
~lsch 13 11 14 -2 15 4 18 -4
~lte> 1 2 2 5 9 -2 10 -3 16 7 18 -2
~lted 5 19 6 3 14 -7 18 -6
~lten 14 3 17 2
~lter 9 -2 10 12 14 -4 16 -2 18 3
~luck 8 2 11 7 14 -2 18 3
~lue> 3 -9 4 11 18 4
~luft 1 2 11 4
~lug> 9 3 10 9 18 -6
~lung 1 2 9 3 16 -2 18 3
~lur> 2 9 15 3 18 -3
~luss 7 -6 8 14 9 6 10 -2 14 -4 15 7 16 -3 17 -2 18 -3
~lute 4 2 9 4 16 -4 18 -2
~lve> 7 3 9 2 14 -2
~lyin 4 9 10 -2 14 -5 16 8 18 -4
~mach 0 -2 2 3 12 -2 13 14 14 -2 17 -2 18 -3
~mage 7 -3 9 -2 13 2 14 -2 15 3 18 6
~mahn 13 2 15 3
~main 0 3 7 21 8 3 14 -4 16 -3 17 -2 18 -8
~make 0 3 9 -2 12 5 13 -2 14 3 15 5 17 -3 18 -2
~maki 10 2 14 -2 17 5 18 3
~mal> 1 -3 4 -2 10 5 14 -2 15 6 16 -2 18 3
~mall 1 -2 14 8 17 -2 18 2
~man> 1 6 3 3 5 2 6 -2 7 9 10 2 12 -4 13 -2 14 -3 17 -2 18 -7
~mand 5 -4 7 -2 8 -2 12 2 16 2 18 11
~mann 16 3 18 3
~many 5 5 7 3 16 -2
~mark 9 -2 14 5
~masc 13 10 18 -2
~matc 18 11
~mati 7 2 9 -2 12 2 18 3
~matt 1 2 7 3 8 -3 10 -2 14 8 18 -3
~may> 1 -12 6 2 18 15
~mber 5 -2 9 -3 10 2 14 -2 15 -2 18 14
~mbul 18 4
~mebo 1 2 4 2 12 -4 16 8 17 -2
~med> 3 2 5 4 14 -2 18 -2
~meet 12 -3 16 6 18 4
~mehr 6 3 7 10 9 -2 14 -2 16 -2 18 2
~mein 3 4 5 2 8 2 9 -2 12 4 14 -5 16 -2 17 2 18 2
~meld 1 2 9 -2 14 -3 15 8 16 -2 18 2
~mell 0 5 13 2 16 6 18 -5
~melt 13 3
~memb 14 2 18 5
~men> 2 2 3 6 5 2 9 -2 12 -2 14 2 15 -2 17 -2 18 2
~mend 4 -4 9 2 15 4 18 5
~meng 15 2 18 5
~ment 5 -2 7 5 14 2 15 2 17 2 18 -4
~meon 3 6 4 -3 5 -2 9 -2 12 3 15 5
~mer> 5 -2 9 -3 10 16 11 2 12 -2 13 -2 14 -6 15 -3 16 2 17 -2 18 7
~merd 6 4 14 -2
~mern 0 11 11 -2 18 -2
~mes> 11 13 16 2 18 -7
~mess 3 2 16 2 18 -2
~met> 4 4 5 -6 9 2 10 2 12 -11 15 6 16 -2 18 9
~mete 0 8 2 -3 7 4 9 5 10 -2 14 -2 16 -2
~meth 0 3 10 -2 11 -2 13 -2 14 -5 16 3 17 12 18 2
~mgek 14 6 18 -2
~mich 3 8 5 6 9 -3 11 -2 12 -2 14 -6 15 11 17 -2 18 -5
~mier 10 2
~mili 10 -2 14 -5 16 -3 17 4 18 9
~min> 5 2 16 -3 18 11
~ming 1 3 4 3 5 3 7 7 9 -3 12 -2 15 -2 18 -4
~minu 5 5 7 4 9 -3 15 3 18 -2
~mir> 0 2 2 10 9 -3 13 -5 14 -3 15 -2 16 -2 18 7
~mirr 5 -5 12 5 18 4
~misc 9 17 14 -5 18 -5
~miss 6 8 10 -2 14 2 15 -2 16 -2
~misu 7 2 18 4
~mit> 0 -3 7 -2 8 6 11 -3 14 2 16 -2 17 -2 18 7
~mitb 1 2 17 2 18 5
~mitt 5 -9 6 2 7 -2 9 -2 12 4 17 5 18 9
~mlun 18 5
~mme> 1 -3 13 2 14 3 18 5
~mmen 1 2 2 2 4 2 5 2 6 2 11 -2 14 2 16 -3 17 -2 18 3
~mmer 0 4 5 -2 8 -3 9 -2 10 12 11 2 12 -2 13 -2 14 -4 16 -4 17 3 18 3
~mmin 6 2 14 -5 16 4
~mmlu 18 5
~mmon 18 5
~mmt> 2 3 4 -2 5 3 6 -2 7 3 8 5 10 -2 11 -2 12 3 18 -5
~mmun 7 2
~mobe 5 -2 7 -4 9 -2 14 -2 15 -2 16 -3 17 17 18 3
~mobi 16 2 18 2
~moch 12 -3 14 2 16 6 18 3
~moke 1 -5 14 -2 15 10 16 6 18 4
~mon> 18 5
~mond 6 -2 8 2 12 3 14 -3 18 7
~mono 0 3
~mont 5 -3 7 -2 9 2 12 7 17 -4 18 6
~more 5 3 9 -2 16 -2 18 2
~morg 5 -4 6 2 7 -2 9 2 10 4 18 5
~morn 2 -2 6 2 7 -2 9 8 14 -2 16 -2 18 2
~morr 12 5 18 2
~mors 6 -7 14 13 16 -3
~mort 2 2
~most 11 11 18 -5
~moth 11 3 12 2
~moul 1 2 14 10 16 -3 18 -5
~move 5 4 17 3 18 -3
~movi 18 7
~mpan 14 5 18 4
~mpe> 1 4 2 8 9 2 10 2 12 -5 14 -2
~mped 1 2 16 7 18 -5
~mpel 9 -2 10 10 14 -6 16 10 17 2 18 -7
~mpfe 6 3 14 -2 18 6
~mpin 7 2 17 12 18 -5
~mple 6 3 7 4 14 -2 18 -2
~much 2 5 15 -2 16 -2 18 4
~muhe 0 2 13 2 14 -2 18 4
~mull 1 6 7 -2 9 -2 16 7 18 -3
~mung 7 2
~musi 14 -2 17 16 18 -7
~muss 6 2 9 6 10 -2 12 4 14 15 15 -2 17 -2 18 -15
~must 0 -2 7 2 9 -2 13 6
~mutt 12 2
~mzug 5 -7 7 -2 12 7 18 5
~nabr 17 3
~nach 0 2 3 -2 7 -2 9 4 14 2 17 12 18 -7
~nage 3 -7 17 14 18 -4
~nall 17 5 18 -2
~nan> 17 7 18 -2
~narz 8 -2 14 2 18 3
~nass 14 7 18 -2
~nau> 5 4 18 5
~nce> 6 5 7 2 8 -4 9 3 10 -2 14 7 15 -2 16 3 18 -2
~nch> 3 -2 6 3 8 -2 10 -2 14 5 16 2 18 3
~nche 6 3 14 -7 16 13 18 -4
~ncil 18 5
~ncre 14 3
~ncy> 2 6 13 -2 18 5
~nday 6 -2 8 2 12 3 14 -3 16 -2 18 6
~nde> 0 3 1 2 13 2 16 -3 18 2
~nded 14 5 18 4
~ndel 0 5
~nden 17 8
~nder 6 6 7 2 9 -2 18 2
~ndet 11 24 13 3 14 -2 18 -14
~ndic 9 5 18 -2
~ndig 4 -2 7 -2 9 3 10 -2 12 -2 14 2 16 5 18 4
~ndin 1 2 4 7 6 -2 9 -2 12 4 14 -3 15 -2 16 -3 17 -3 18 6
~ndle 1 3 2 -2 5 6 14 -2
~ndli 1 5 9 -2 12 2 16 -2 17 6
~ndly 3 2 6 2 9 4 14 -3 18 2
~ndni 9 -2 17 2 18 3
~ndow 6 4 14 4 16 2 18 -4
~ndry 13 15 18 -6
~nds> 3 -2 7 2 9 2 12 2 14 -2 17 3
~ndwe 5 -4 7 -2 12 2 18 6
~ndy> 5 4 9 -2 12 -2 14 -2 18 4
~near 4 -5 6 2 14 3 16 2 17 2 18 5
~nebe 5 -3 17 7
~ned> 6 2 9 -3 10 -3 14 3 18 4
~need 2 -2 5 -2 7 -3 9 7 10 2 14 7 16 3 18 -8
~nehm 9 -2 14 -2 18 6
~neig 1 -6 5 -4 6 -3 14 -2 15 -2 16 2 17 10 18 5
~nein 14 -2 18 8
~nell 12 2 18 5
~nem> 0 10 7 -3 8 12 14 -7 16 -7 18 2
~nen> 0 2 5 -4 6 -2 7 -5 8 -2 10 4 11 -2 12 5 15 2 16 -4 17 -2 18 5
~nend 0 4 13 2 16 -3 18 2
~ner> 5 2 6 2 7 -3 9 2 11 8 17 -2 18 -6
~nes> 1 -4 9 2 14 3 18 2
~nesd 14 5 18 2
~net> 2 -5 6 6 9 3 10 5 18 -5
~neu> 7 -2 9 2 16 -3 18 7
~neue 9 3 14 -2 18 8
~neve 1 -2 2 4 9 -2 13 -2 14 8 15 7 18 -6
~new> 5 -4 9 2 11 -2 12 -6 14 10 15 8 16 -3
~next 1 2 5 -2 7 5 10 -2 14 -4 16 4 18 2
~nfah 5 -2 7 -2 9 4 12 3
~nfeg 18 5
~nfor 9 -2 12 2 18 4
~ngab 18 3
~ngan 8 -5 14 5 16 3 18 2
~nge> 1 9 2 -2 4 3 8 -2 9 -2 16 -5 18 6
~ngeb 15 2 18 4
~ngeh 17 2 18 3
~ngel 2 3 6 3 14 -4 15 6 18 -2
~ngen 1 2 5 4 6 -4 7 -4 9 3 10 -2 11 9 12 2 14 -4 15 -2 16 4 18 -4
~nger 3 6 8 -2 9 -2 15 3
~nges 8 21 14 -5 16 -3
~ngin 1 16 2 2 14 -3 16 -3 18 -4
~ngs> 2 -4 8 -2 10 4 16 -2 17 9
~ngsk 2 3
~ngst 8 8 14 -2
~ngt> 5 -4 9 -2 10 -2 11 2 12 8 14 -6 16 6 18 4
~nhau 1 10 6 -2 9 -2 16 4 17 -2
~nice 6 6 14 -3 16 -2 18 2
~nich 1 2 11 4 13 2 15 -2
~niem 5 -2 10 2 12 2 18 5
~nife 3 4 13 2 17 -2 18 2
~nigh 1 -5 5 -2 7 -2 9 4 10 12 11 -2 14 -6 15 -5 16 -3 17 25 18 -11
~nine 9 3
~ning 0 2 1 -2 6 7 9 2 10 2 14 -2 16 -4 17 2
~nis> 9 -2 17 2 18 3
~nish 15 4
~nist 1 7 2 15 6 3 8 -2 14 -5 15 5 16 -2 18 -11
~njur 4 4 9 -2 18 4
~nke> 1 -2 5 10 9 -3 10 -2 11 -2 14 -4 15 -3 16 -2 17 -2 18 14
~nken 0 2 2 4 15 -3 18 4
~nkle 9 7 16 -7
~nkom 3 2 18 2
~nkos 5 -4 17 3 18 4
~nks> 1 -4 7 2 11 2 14 -3 16 5 18 5
~nkt> 5 -3 6 6 9 2 14 -6 15 3 16 4 18 -2
~nly> 5 -3 7 -4 8 2 9 -2 10 2 11 10 12 3 14 -2
~nmen 15 5 18 2
~nne> 1 -2 7 -2 9 3 16 12 18 -6
~nnen 1 2 5 2 7 -2 9 6 18 -2
~nner 11 24 14 -2 18 -13
~nnin 0 6 9 -2 16 -2 17 6
~nnt> 1 8 10 7 16 -2 18 -3
~nnte 18 3
~nob> 0 6 11 4 13 3 18 -4
~nobo 7 3 18 2
~noch 1 4 5 -3 6 2 7 -3 9 -2 10 6 11 -2 15 -2 17 -2 18 4
~nois 12 6 18 -3
~not> 1 4 4 8 9 -2 12 3 16 -2 18 -2
~noti 0 5 5 -3 12 -5 18 10
~noug 8 17 13 -2 14 -3 18 -7
~now> 3 10 7 -2 8 -4 18 4
~noxi 0 3
~nres 4 2 13 4 18 3
~nsch 2 6 7 -5 9 2 10 -5 14 -5 15 4 16 -2 18 9
~nseh 10 8
~nser 15 3
~nsib 16 3 18 3
~nsid 13 2 18 3
~nsiv 4 2 13 4 18 3
~nst> 1 -4 2 -3 5 2 7 -2 10 3 12 -2 18 9
~nsta 4 -2 7 15 9 -2 13 2 14 -3 15 2 17 5 18 -11
~nste 9 4 14 2
~nsur 1 -4 2 -2 7 2 10 2 18 4
~nswe 5 4 12 -3
~ntag 3 -5 12 3 14 -2 17 10 18 2
~ntai 7 23 9 3 14 -3 17 -2 18 -11
~nte> 18 3
~nted 1 -2 4 2 14 4 16 -2
~nten 6 -2 8 19 15 -3 16 -3 17 4 18 -8
~nter 2 -2 7 6 14 -2 18 -3
~nth> 5 -3 12 5 15 -2 18 3
~nths 9 2 14 3 16 2
~ntil 9 -2 17 3 18 6
~ntio 7 5 14 -2 17 2
~ntis 6 2 8 -2 14 2 18 2
~ntme 9 2 14 -2 17 2 18 3
~nto> 1 -4 3 9 8 5 9 -2 14 -6 16 3
~ntra 6 9 7 -2 8 -7 9 -2 10 -2 14 9 15 -2 16 6 17 -2
~nts> 3 2 6 2 9 -2 14 -2 15 3 18 3
~ntsc 1 8 14 -2 18 3
~ntwo 16 2 18 4
~numb 10 4 14 -2 18 4
~numm 15 2 16 -3 18 7
~nung 1 3 8 4 9 -2 11 4 14 -4
~nur> 6 6 7 -2 10 -2 11 2 14 8 16 -2 17 3 18 -5
~nute 5 5 7 4 9 -3 15 3 18 -2
~nwar 7 2 14 -2
~nyon 8 6 15 -2 18 3
~nyth 16 -2 18 6
~nze> 9 -2 11 3 17 3 18 2
~nzen 7 -4 9 8 13 5 18 -2
~nzim 11 5 18 -2
~oad> 0 3 2 5 4 4 6 3 9 2 10 -2 14 3 16 -3 18 -8
~oake 7 4 9 -3
~oard 5 -3 12 -4 14 5 18 7
~oati 7 17 16 5 18 -9
~obby 6 -4 14 5
~obel 5 -2 7 -4 9 -2 14 -2 15 -2 16 -3 17 17 18 3
~oben 6 3
~obil 16 2 18 2
~obod 7 3 18 2
~obwo 15 3
~och> 1 3 2 -2 5 -4 6 3 7 4 9 -6 10 4 11 -2 15 -2 18 6
~oche 6 2 7 -2 9 14 11 -2 14 -2 16 -3 18 -2
~ocht 3 2 5 -2 12 -2 16 4 17 -2 18 3
~ock> 1 -2 4 -2 6 2 8 2 9 3 12 2 14 -3 15 13 17 -2 18 -7
~ocke 1 -2 5 4 6 3 10 5 11 -2 14 8 15 9 16 -2 18 -12
~oddl 5 20 14 -3 18 -7
~ode> 8 -5 11 5 14 -2 17 2 18 4
~oded 1 3 7 8 13 -2 18 -6
~oden 1 2 16 3
~ody> 1 4 8 2 12 -3 14 -3 16 5
~oes> 2 2 4 2 5 -2 7 -2 8 -3 10 -2 16 -3 17 4 18 11
~oesn 2 -2 5 -2 8 4 9 2 11 -3 12 7 13 13 14 -3 15 3 16 -2 17 -2 18 -9
~off> 2 7 7 5 8 11 9 -3 11 2 12 -2 13 -3 14 -2 15 -2 16 -3 17 3 18 -9
~offe 0 6 1 -3 5 -3 8 2 10 -2 12 -5 14 -3 16 6 18 4
~offi 14 -2 18 7
~offn 5 -4 7 -2 12 2 15 4 18 4
~ofli 4 3 18 4
~oft> 9 7 16 -3
~ohen 13 2 15 3
~ohl> 0 6 8 -3 18 2
~ohle 8 -4 18 6
~ohne 5 -2 7 -2 8 14 13 2 15 3 18 -5
~ohnu 0 -2 1 2 5 2 8 7 10 2 11 8 14 -5 15 -2 16 -2 18 -4
~ohnz 11 5 18 -2
~ohr> 7 7 9 5 14 -4 18 -3
~ohrb 7 -7 14 3 18 7
~ohre 6 11 9 6 10 5 14 -3 18 -7
~oht> 3 14 14 -2 18 -4
~oile 7 3 9 5 11 7 14 -2 15 -2 18 -5
~oin> 6 4 16 2
~oing 1 3 4 2 10 -9 11 20 15 -2 18 -4
~oint 9 2 14 -2 17 2 18 3
~oise 12 6 18 -3
~okay 6 3 18 3
~oke> 1 -5 3 2 9 -2 14 -2 15 8 16 5 17 -2 18 3
~oken 1 -2 2 -3 4 3 5 3 8 -5 9 -3 10 2 12 -3 14 7 16 9 17 -2 18 -2
~oker 0 11 17 -3 18 -2
~okin 0 -2 12 -2 16 15 18 -4
~old> 1 4 5 8 9 3 10 -2 11 2 12 -4 14 -3 16 4 18 -8
~ole> 14 14 16 -3 18 -6
~olen 17 10 18 -2
~olid 6 -2 8 2 14 -3 18 7
~olit 2 6 13 -2 18 5
~oll> 7 2 8 3 9 -3 10 2 14 -3 15 -3 16 6
~olla 14 3 18 -2
~olle 7 -2 9 3 14 5 16 -3 18 3
~ollt 10 3 16 2
~olt> 5 9 14 2 18 -3
~oman 4 2
~ome> 2 4 5 -2 7 2 8 2 9 -2 10 -2 12 2 14 -3 15 2 17 -2 18 4
~omeb 1 2 4 2 12 -4 16 8 17 -2
~omeo 3 6 4 -3 5 -2 9 -2 12 3 15 5
~omes 1 -4 11 6 16 4 18 -5
~omet 0 2 7 -2 10 -2 11 -2 13 -2 14 -4 16 3 17 12 18 2
~omin 1 4 7 5 9 -3 14 3 18 -2
~omka 10 -4 16 8
~omme 2 2 6 5 8 -2 18 3
~ommo 18 5
~ommt 5 4 7 5 8 6 10 -2 12 4 14 -5 18 -3
~omor 12 5 18 2
~ompa 14 5 18 4
~ompl 6 3 7 4 14 -2 18 -2
~oncr 14 3
~ond> 4 6 6 3 9 2 14 -2 16 5 17 -2 18 -4
~onda 6 -2 8 2 12 3 14 -3 18 7
~one> 1 3 3 6 4 -2 8 2 9 -2 10 -2 14 -3 15 2 16 -2 18 2
~ong> 0 -2 7 -4 9 4 10 11 12 3 14 -2 15 -2 16 4 17 -2 18 -4
~only 5 -3 7 -4 8 2 9 -2 10 2 11 10 12 3 14 -2
~onne 7 -4 9 -3 16 15
~onnt 3 -5 17 14 18 -3
~onox 0 3
~ons> 2 -2 10 -4 12 3 14 -2 16 13
~onsi 13 3 14 -2 16 2 18 5
~onst 5 2 12 -2 17 8 18 2
~ont> 6 5 8 -3 9 -2 10 -2 13 2 14 7 17 4 18 -4
~onta 12 3 14 -2 16 2 17 -4 18 6
~onth 5 -3 9 2 12 3 15 -2 16 2 18 2
~onwa 7 2 14 -2
~ony> 4 -2 5 5 9 -2 14 -3 16 6 18 5
~ood> 7 -2 13 3 14 -2 16 -2 17 -2 18 9
~oof> 6 -3 14 9 16 3 18 2
~ook> 14 -3 17 -2 18 13
~ooke 0 10 8 2 14 -2 17 -3 18 -2
~ool> 8 2 11 2 14 -2 16 -2 18 3
~oom> 3 3 6 -2 8 -2 10 2 14 3 16 2 17 -2 18 -2
~oon> 11 5 14 2 16 2
~oor> 5 2 8 3 9 -2 10 -2 14 7 15 -4 16 -2 17 2 18 -4
~oorb 2 3 14 4 15 5 18 -4
~oors 5 7 14 -4 15 6 17 5 18 -9
~oose 6 -3 9 3 11 2 14 6 16 -2 18 -2
~ope> 13 2 18 7
~open 5 -2 8 7 9 -2 14 5 15 -2 16 -4
~oper 2 15 5 -3 8 -4 12 5 13 -8 14 4 18 -3
~opf> 4 2 6 -3 7 -6 9 7 14 4
~opfe 9 8 18 -2
~opft 7 -3 9 8 11 3 18 -3
~ople 5 -2 7 5 10 -2 12 2 15 -2 16 2
~oppe 2 7 4 -2 6 -4 10 3 13 2 14 -2 18 2
~oppo 15 2 18 5
~ops> 7 -5 9 3 11 3 12 3 13 5 18 -2
~oran 1 16 2 -2 14 -2 16 -4 18 -3
~orau 0 2 13 2 14 -2 18 4
~orbe 2 2 4 2 9 -2 12 -2 14 -2 15 2 16 9 18 -4
~orde 12 6 14 2 16 -2
~ordn 4 -3 16 3
~ore> 1 4 4 -2 7 7 9 -3 16 -4 18 3
~orge 5 -3 6 3 7 -2 9 2 10 3 18 6
~ork> 0 2 5 -4 9 3 14 -2 18 6
~orki 10 7 12 4 13 2 14 -2 18 -5
~orks 0 -2 7 -2 9 2 13 2 15 3 18 5
~orm> 9 -2 10 -2 11 5 17 3 18 3
~orma 7 2 9 -3 12 2 14 -2 15 6 16 -2 18 2
~ormi 10 2
~orne 7 -3 9 8 14 2
~orni 2 -2 6 3 7 -2 9 7 14 -2 16 -2 18 2
~orns 18 5
~orpe 11 5
~orri 14 -3 16 4 17 8 18 -4
~orro 3 -9 12 4 18 11
~orry 1 2 16 -2 18 4
~ors> 5 6 11 2 14 -4 15 7 17 4 18 -9
~orsc 6 -7 14 13 16 -3
~ort> 2 2 7 2 14 -2 18 6
~orte 18 3
~ose> 6 -2 8 -2 9 3 14 9 16 -2 18 -3
~osit 14 2 18 3
~oss> 0 6 2 6 6 -2 8 6 9 -2 14 7 15 5 16 -2 17 -2 18 -16
~osse 15 -3 16 -2 18 8
~ossi 11 5 14 2 16 2
~ossw 9 -3 11 2 14 2 18 3
~ost> 5 2 10 3 15 9 16 -2 18 -6
~oste 5 -4 14 11 17 3
~othe 7 5 18 3
~otic 0 5 5 -3 12 -5 18 10
~oto> 8 -2 9 -3 10 -2 11 5 14 -3 15 -2 16 -2 17 3 18 13
~ots> 6 -2 9 -2 14 6 17 3 18 2
~oud> 13 5 14 -2 17 9 18 -5
~oudl 8 -4 17 7
~ough 0 3 3 -2 7 8 8 10 9 -3 13 -2 14 -3 18 -4
~ould 5 -2 7 -2 9 -2 14 4 18 12
~ounc 18 5
~ound 10 -2 14 3 18 3
~our> 1 -3 3 2 5 2 6 -3 15 -2 18 7
~ours 1 -5 4 -2 6 -5 12 -2 14 -2 15 2 16 9 17 12 18 -3
~ouse 6 6 7 -2 9 4 14 -3 18 3
~out> 5 4 6 3 10 -2 11 3 14 -4 15 7 18 -8
~outs 1 11 3 2 10 2 14 -2 16 -4 18 -4
~ove> 5 -2 6 5 13 4 14 -3 16 -3 17 6
~ovel 18 7
~oven 1 4 2 12 10 -3 11 -2 13 6 14 -2 18 -5
~over 2 3 5 -2 6 7 7 2 9 -2 16 3 17 -2 18 -4
~ovin 18 7
~owed 9 3 10 -2 11 6 15 -2
~ower 2 17 7 -7 9 8 11 -2 14 -4 15 -3 16 8 17 -2 18 -6
~owin 0 8 6 16 7 -2 9 -4 14 -4 16 4 18 -8
~owly 18 4
~own> 1 -2 2 13 5 -2 6 3 10 -4 12 5 14 3 15 -2 16 -3 18 -5
~owns 1 2 7 20 8 2 14 -3 17 -2 18 -9
~ows> 1 -2 11 5 12 5 13 4 15 -2 18 -4
~oxes 2 2
~oxid 0 3
~pace 4 -2 17 2 18 5
~pain 14 13 16 -2 18 -2
~pake 12 2 16 -3 18 6
~pane 6 8 14 -4
~pany 14 5 18 4
~papi 16 11 18 -6
~parc 1 7 7 -2 15 15 16 -2 18 -7
~park 1 -3 6 -2 9 -2 10 6 11 -2 14 2 15 -3 17 -3 18 8
~part 1 -2 3 -3 7 2 8 2 9 -2 18 8
~pass 2 16 13 -8 14 -2
~pate 4 5 18 3
~path 2 6 4 -3 10 -2 16 3
~patu 5 4 12 -2 18 5
~pave 6 3 14 10 16 2 18 -8
~pay> 6 -4 7 -2 9 2 12 2 16 5 18 5
~pays 7 -3 9 -2 13 2 14 -2 15 3 18 6
~pazi 8 2 18 2
~pboa 0 2 14 2
~pect 1 2 9 -2 10 8 12 2 14 -3 16 -3
~ped> 4 3 6 -3 10 4 13 2 14 -2 16 2
~pel> 9 -2 10 10 14 -6 16 10 18 -6
~pen> 5 -2 6 -2 8 6 9 -2 14 8 15 -2 16 -4
~penh 1 10 6 -2 9 -2 16 4 17 -2
~pens 6 7 14 -5
~peop 5 -2 7 5 10 -2 12 2 15 -2 16 2
~per> 2 21 5 -3 10 -4 11 3 12 2 13 -7 14 3 16 -2 18 -5
~perl 8 -5 12 2 14 6
~perm 9 2 12 2 14 3
~perr 14 -2 15 17 16 4 18 -11
~pers 4 3
~pfeh 6 3 14 -2 18 6
~pfen 6 3 9 7 18 -3
~pft> 7 -3 9 8 11 3 18 -3
~pfut 7 -2 9 5
~phon 14 -2 15 8 16 4
~phot 8 -2 9 -2 11 5 14 -2 15 -2 17 2 18 6
~piec 6 3
~piel 9 2 16 4 17 4 18 -3
~piep 13 5
~pier 16 11 18 -6
~pill 5 -3 12 -10 16 23 18 -8
~ping 6 4 7 3 9 3 14 -5 17 7 18 -5
~pipe 0 6 7 4 9 5 17 -2 18 -4
~plac 2 -2 9 5 14 2 18 2
~plan 9 -2 18 7
~plas 6 -4 14 -5 16 12
~plat 6 3 9 3 18 4
~play 6 -2 12 5 13 4 14 4 16 2 18 -6
~ple> 5 -2 7 5 10 -2 12 2 15 -2 16 2
~plea 4 -3 8 -2 9 2 12 -2 16 3 18 6
~plet 6 3 7 4 14 -2 18 -2
~plie 0 -2 18 7
~plit 6 9 7 -7 9 7 14 -2 18 -2
~plug 9 4 10 9 18 -5
~ply> 1 2 7 -4 9 3 16 -2 18 7
~poin 9 2 14 -2 17 2 18 3
~poli 2 6 13 -2 18 5
~pond 4 18 16 5 17 -2 18 -9
~pons 13 3 14 -3 16 2 18 9
~port 18 4
~posi 14 2 18 3
~poss 11 5 14 2 16 2
~powe 2 25 9 -2 14 -4 16 -2 18 -7
~ppe> 4 2 6 3 7 4 9 -3 14 -2
~pped 4 4 6 -3 10 4 13 2 14 -2 18 2
~ppen 1 10 6 3 9 -3 10 -2 14 -5 16 3 17 -2 18 5
~ppin 6 6 7 2 9 5 14 -6 18 -3
~ppli 0 -2 18 7
~ppoi 9 2 14 -2 17 2 18 3
~ppos 15 2 18 5
~ppt> 14 6 18 -2
~ppy> 5 7 18 3
~pram 6 8 7 -2 9 -2 10 -2 12 2 14 -3 15 6 17 -2 18 3
~pray 7 -6 9 8 16 2
~prea 1 2 7 4 9 -3
~prec 15 12 18 -4
~prei 1 -2 5 -4 18 4
~pres 5 11 9 4 12 -5 16 -2 18 -3
~pric 18 5
~prit 7 -8 9 10
~prob 18 8
~proc 9 -2 17 3 18 4
~prop 2 14 5 -3 8 -4 12 5 13 -7 14 4 18 -3
~prud 7 5 9 -4
~prun 10 -4 12 3 13 4 14 11 18 -7
~psed 14 3 18 -2
~psta 3 4 17 14 18 -8
~ptem 8 2 11 2 14 -2 16 -2 18 4
~publ 18 5
~pudd 7 -2 14 -2 16 14 18 -4
~pule 9 -2 13 5
~pulm 13 4
~punk 5 -3 8 3 12 2 14 -3 18 6
~push 8 26 14 -5 15 -4 18 -7
~put> 4 -3 12 7 16 -2 18 2
~putt 6 -2 8 -4 9 3 14 6 15 -2 18 4
~putz 6 4 14 6 18 -4
~qual 1 3 2 2
~ques 9 2 11 3 14 2 18 -4
~race 1 -11 9 3 11 6 15 -2 18 10
~rack 1 2 2 -3 10 -2 14 8 15 8 16 -3 18 -8
~rad> 8 -5 11 4 14 -2 16 4 18 5
~rade 3 2 6 2 16 -2 18 4
~radi 7 3 11 14 16 -3 18 -4
~radw 9 4 14 -2 16 3 18 -2
~raff 10 3 14 -4 16 5
~rage 6 3 9 -3 10 3 15 -2 16 6 18 -3
~rail 4 -2 14 17 18 -4
~rain 6 9 7 -3 9 7 13 2 15 -2 16 3 18 -6
~ral> 14 2
~rall 1 -2 7 3 9 -2
~ram> 6 9 7 -2 10 -2 12 2 14 -2 15 -2 17 -2 18 7
~ran> 6 -2 18 6
~ranc 6 11 8 -6 9 -2 10 -2 11 -2 14 4 15 -2 16 11 17 -2 18 -2
~rand 14 9 15 4 16 -3
~rang 1 11 2 -2 3 7 14 -3 15 4 16 -4 18 -3
~rank 9 -2 10 -2 13 9 14 6 16 -2 18 3
~rann 10 4
~rans 7 -6 9 3 10 13 14 -4 15 -6 18 7
~rash 7 -2 16 4
~rass 6 -2 10 -2 14 3 16 2 18 4
~rate 9 12 14 -3 16 -2 18 -2
~rats 16 3
~rau> 3 2 5 2 12 2 18 -3
~rauc 1 5 7 5 9 -2 10 -2 11 4 14 -4 15 7 16 4 17 -2 18 -7
~raum 1 5 10 5 12 -5 16 6 18 -4
~raus 5 3 8 4 9 -2 18 2
~rbei 4 4 9 -2 11 -2 12 -2 14 -3 15 -2 16 10 18 3
~rbox 14 3 15 3
~rbru 7 -7 14 3 18 7
~rbst 15 3 18 2
~rcel 1 7 7 -2 15 15 16 -2 18 -7
~rch> 1 -8 2 2 6 3 10 7 14 -2 16 -2 18 7
~rchg 6 7 10 4 14 -5
~rcom 2 2 15 7 18 -3
~rdac 6 16 14 -5 18 -4
~rday 10 -2 14 2 18 6
~rde> 1 -3 3 2 8 5 9 -3 14 5 15 -3 16 7 17 -2
~rdec 14 -4 16 5
~rden 7 -2 9 4 14 12 17 6 18 -10
~rder 12 7
~rdge 0 11 12 3 18 -7
~rdnu 4 -3 16 3
~rdru 9 2
~rds> 14 4
~rea> 18 5
~reac 5 15 6 -2 8 2 14 -4 18 -4
~read 6 2 7 2 10 -2 12 3 16 -2 18 3
~reak 3 12 5 -3 6 8 12 3 18 -8
~real 14 2 18 4
~ream 4 6 5 5 7 6 9 -2 12 -3 16 -2 18 -4
~reat 1 5 4 5 6 3 7 -3 16 -2 17 -2 18 -2
~rech 14 -2 15 7 17 2 18 2
~reco 9 2 15 3
~rect 6 -4 12 2 16 4 18 6
~red> 1 -3 2 -2 4 3 9 -3 10 4
~redi 16 5 18 3
~ree> 12 -2 14 10 16 8
~reed 14 4
~rees 18 2
~reet 3 2 7 -2 8 17 14 -5 15 -2 16 -3 18 -3
~rega 14 3
~rege 7 -5 9 16 16 -4 18 -3
~regi 0 4 14 -2 18 3
~regn 6 7 9 4 18 -6
~rehe 0 2 11 6 18 -4
~rei> 2 2 18 3
~reic 5 3 9 -2 12 -2 18 5
~rein 3 2 9 4
~reis 0 3 1 -2 5 -3 6 9 13 5 14 -4 16 -3 18 2
~reit 3 2 14 -2 17 -2 18 5
~rekt 3 3 18 3
~reme 1 -6 11 4 16 3 18 3
~ren> 6 4 7 4 10 -2 11 -2 15 4
~renn 1 9 10 5 11 13 14 -2 16 -2 18 -11
~repa 12 3 14 4 18 -3
~repl 2 -3 9 6 14 2 16 -2 18 3
~repo 12 2 18 4
~repp 1 8 6 5 7 2 9 -3 14 -5 16 2
~res> 1 3 5 7 9 -2 10 -2 12 -4 14 2 16 6 18 -6
~rese 4 -3 5 -3 12 3 18 4
~resi 11 2 14 -2 18 3
~resp 4 15 13 2 14 -2 17 -2
~ress 1 2 5 7 9 2 10 -2 12 -4 15 -2 16 2
~rete 14 3
~rett 1 -2 6 -2 9 -2 14 10 16 3 18 2
~reue 18 5
~reun 1 5 9 -2 14 2 16 -2 18 4
~rew> 6 7 14 -4 16 5
~rfac 13 4 14 -2 18 4
~rfal 7 4 14 -2 18 2
~rflo 9 -2 16 6
~rflu 9 4 16 -4
~rgab 1 4 14 2
~rge> 6 -2 7 -3 9 9 14 2 15 3 18 -3
~rgef 4 2 16 6 18 -5
~rgen 5 -4 7 -2 9 2 10 2 12 2 18 7
~rges 12 -8 18 13
~rhah 7 2
~ric> 10 5
~rice 18 5
~rich 1 -2 6 -2 7 -4 14 20 16 -6 18 -2
~rici 18 7
~rick 6 17 16 -2 18 -5
~ridg 9 -3 13 7
~rido 14 -3 16 4 17 8 18 -4
~riec 0 6 18 -3
~rief 15 7 18 -2
~rien 3 2 6 2 9 4 14 -3 18 2
~rier 12 2 13 4
~riff 1 2 3 3
~righ 3 16 8 -3 10 -2 14 -2 15 -2 16 -4 17 -2 18 3
~rill 14 -4 15 -2 16 3 17 2 18 9
~rin> 0 7 3 -2 17 2 18 -5
~ring 4 2 11 6 12 -2 14 -3 15 4 16 -3 18 2
~rip> 10 -2 14 24 16 -4 18 -9
~ripp 7 3 9 6 18 -2
~rips 7 -2 9 8 10 7 13 -3 18 -3
~riss 2 2 8 8 9 -2 10 -2 14 6 15 -2 18 -6
~ritt 0 10 3 12 14 -3 17 -2 18 -7
~ritz 7 -8 9 10
~rive 6 -2 7 -9 9 -2 14 15 15 -2 16 -2 18 9
~rked 1 -3 3 3 15 -5 18 8
~rker 5 -4 12 2 18 5
~rkin 7 -2 10 5 12 5 13 2 18 -4
~rks> 2 3 7 -2 14 -2 16 -2 18 8
~rlag 4 5 18 3
~rlau 1 -4 18 7
~rlet 18 6
~rly> 4 -5 6 4 8 -4 12 2 14 2 16 2 18 5
~rma> 4 3 18 4
~rmat 7 2 9 -2 12 2 18 3
~rme> 11 8 18 -3
~rmie 10 2
~rmin 16 -3 18 12
~rmit 9 2 12 2 14 3
~rne> 10 12 14 -2 18 -3
~rned 9 -2 14 -2 16 -3 18 3
~rneh 9 -2 14 -2 18 6
~rner 7 -3 9 7 14 2
~rnin 1 -3 7 -2 9 7 10 5 14 -2 16 -2
~rnme 15 5 18 2
~rnse 10 10 18 -4
~rnst 18 5
~rnt> 10 2
~road 0 3 2 5 4 4 6 3 9 2 10 -2 14 3 16 -3 18 -8
~roch 6 3 9 11 10 -2 14 -2 16 -3
~rock 6 9 13 4 18 -6
~roff 6 4 14 -2 15 6 18 -2
~rohe 13 2 15 3
~rohr 9 7 10 3
~roht 3 14 14 -2 18 -4
~roke 2 -3 4 2 5 3 7 2 8 -5 9 -4 12 -2 13 -2 14 6 15 -2 16 8 17 -2
~roll 8 5 9 2 14 2 15 -3 18 2
~rom> 2 2 6 -2 7 8 9 -2 16 2
~romk 10 -4 16 8
~rong 7 -4 9 5 12 5 14 -2 16 8 18 -2
~ront 6 9 8 -5 9 -2 10 -2 14 3 16 2 17 8 18 -4
~roof 6 -3 14 9 16 3 18 2
~room 3 3 6 -2 8 -2 10 2 14 3 16 2 17 -2 18 -2
~rop> 6 7 10 -2 11 6 14 -4 16 -4 17 4
~rope 2 15 5 -3 8 -4 12 5 13 -8 14 4 18 -3
~ropf 11 4
~ropp 4 -2 6 -3 14 -2 18 7
~ror> 5 -5 12 5 18 4
~ross 2 5 14 -2 16 -2 18 2
~roth 14 5 18 4
~roug 7 12 9 -5
~roun 5 3 12 -2 14 2 15 4
~row> 3 -9 12 4 18 11
~rown 1 -2 2 2 7 -2 9 3
~rper 11 5
~rpet 14 -2 16 3 17 3
~rrac 1 -11 9 3 11 6 15 -2 18 10
~rrad 8 -5 14 3 16 4 18 4
~rrei 0 3 5 3 9 -2 14 -2 16 -2 18 5
~rren 12 -2 18 4
~rrid 14 -3 16 4 17 8 18 -4
~rror 5 -5 12 5 18 4
~rrow 3 -9 12 4 18 11
~rry> 1 2 5 2 8 6 12 -2 15 -3 16 -2 18 2
~rsam 18 5
~rsch 6 -5 14 10 16 -3
~rson 4 3
~rspa 5 4 12 -2 18 5
~rst> 7 8 9 -3 11 -3 18 3
~rsta 7 2 9 -2 14 -2 18 6
~rsto 6 3 7 -4 9 11 14 -2 18 -2
~rstu 12 14 16 -3 18 -7
~rtag 17 -4 18 7
~rtai 1 21 9 -2 14 11 16 -2 18 -14
~rte> 9 -2 12 -2 18 8
~rted 18 3
~rtel 18 2
~rten 1 -5 9 7 18 2
~rtet 10 11 11 2 14 -6 18 -3
~rthd 5 7 18 3
~rton 1 5 2 -2 10 -7 16 17 18 -6
~rts> 5 -2 9 -2 10 -2 12 6 16 -2 17 -2 18 9
~rtur 5 6 8 -6 14 6 18 -3
~rty> 1 -2 3 -3 13 3 14 6 16 -2 18 3
~rubb 6 -4 16 14 18 -3
~ruch 7 -5 9 -2 14 2 18 9
~ruck 7 6 9 -6 11 -2 14 -4 15 -4 16 3 17 10 18 3
~rude 7 5 9 -4
~rufe 10 2 14 -2 16 5 18 2
~ruh> 16 4 18 2
~ruhe 2 2 5 -4 10 -2 12 -2 14 3 17 9
~rum> 3 2 18 2
~run> 6 3 9 6 12 2 18 -4
~rund 9 -2 14 -2 16 2 18 3
~rung 0 2 1 -2 6 -3 7 -3 9 -2 10 3 11 2 12 2 13 3 14 -2 17 5 18 2
~runn 7 -2 9 3 17 6
~runs 7 -2 14 2
~runt 6 6 7 14 14 -6 16 3 18 -8
~russ 7 -2 14 4 16 -2 18 3
~rust 14 9 18 -3
~rved 4 -3 18 5
~rvic 12 4
~rwag 8 -3 12 3 18 6
~rwal 10 4 14 -2 18 3
~rwel 1 -7 16 9
~rybo 9 -3 11 3 16 -2 18 6
~ryer 13 6 18 -2
~ryin 3 10 8 -4 15 9 16 -2 18 -5
~ryon 18 7
~ryth 1 6 4 -5 7 12 16 -2 17 -2 18 -4
~rywh 0 -2 4 2 16 10 18 -2
~rzen 6 -2 14 3 18 5
~rzli 8 3 11 3 14 -2 18 4
~rzt> 4 3 8 -2 14 2
~sabr 17 3
~safe 17 2 18 4
~said 12 5 18 2
~sam> 9 2 12 3 18 -2
~same 10 2 14 -2 18 5
~samm 4 2 5 3 9 -2 17 -2 18 8
~satu 10 -2 14 2 18 6
~saw> 4 -6 17 3 18 5
~says 3 2 7 5 9 2 18 -4
~sban 3 -6 4 2 18 9
~sch> 6 -6 8 2 14 14 16 -3
~scha 2 5 9 -3 10 6 14 6 16 -3
~schb 9 18 14 -5 18 -5
~sche 7 3 8 2 9 -4 10 -2 12 -4 14 -6 15 8 18 5
~schi 1 4 6 -3 10 -2 13 8 14 3 17 -2 18 -5
~schk 5 2 7 -3 9 6 13 4 16 -2 18 -3
~schl 3 -3 6 -2 7 -4 8 9 9 2 10 -2 11 -2 15 3 16 -3 17 5
~schm 2 2 13 6 14 -2 18 -2
~schn 10 -2 14 3 16 12 18 -4
~scho 0 6 7 2 9 -2 12 3 14 -3 16 -2 18 3
~schr 4 -2 5 -2 9 -2 10 -2 13 8 14 5 15 -2 17 3
~scht 0 3 9 5 10 2 12 3 14 2 17 -2 18 -8
~schu 8 9 9 -2 10 -2 14 -8 16 5 17 -2 18 5
~schw 0 2 1 5 4 2 8 -5 14 17 16 -2 18 -8
~scre 4 7 5 5 6 7 12 -3 14 -3 16 -2 18 -5
~sday 9 -2 14 4 18 7
~seco 6 4
~sed> 6 10 14 -3 18 -2
~see> 1 4 2 8 8 -2 9 -2 10 -4 11 4 14 -2 15 -2 16 -2 18 2
~seen 5 -2 7 9 14 -2 16 -2 17 -2 18 4
~sehe 1 2 18 5
~sehr 6 -6 9 -2 18 16
~sein 6 4 8 -2 9 2 12 4 14 -2 16 2 17 -2
~seit 9 3 11 -2 14 -2 15 2 16 7 18 -2
~sel> 8 17 14 -2 15 9 16 -2 18 -11
~self 14 -2 15 22 18 -12
~seme 7 9 12 3 16 -2 17 2 18 -7
~sen> 1 2 5 -2 8 4 9 -2 14 -5 15 -3 16 3 18 8
~senk 0 3 6 12 14 -5
~sept 8 2 11 2 14 -2 16 -2 18 4
~ser> 7 3 9 16 10 -2 11 6 14 -3 16 -2 18 -11
~serd 9 2
~sere 15 3 18 2
~serh 7 2
~serv 4 -3 12 3 18 5
~ses> 6 3 18 4
~seve 14 2
~sewe 9 17 14 -2 16 -2 18 -5
~sgan 5 3 6 3 14 -2 18 2
~sger 8 10 15 -2 18 -3
~shan 14 -3 18 7
~she> 4 10 17 -7 18 3
~shed 0 -2 1 6 6 -2 8 2 9 -2 14 -3 15 15 16 -2 18 -7
~sher 1 -2 9 -2 10 -3 11 -2 13 10 15 14 16 -2 17 -2 18 -7
~shes 8 7 10 4 14 -3 15 -5 16 6 18 -4
~shin 2 3 7 4 9 -4 13 3
~shoc 2 3 18 3
~shop 5 -2 18 6
~shou 9 -2 10 -2 16 -2 17 8 18 4
~show 7 -7 9 12 11 2 12 4 13 3 14 -2 15 -2 18 -3
~shut 5 10 15 -2 17 9 18 -9
~sibl 11 4 16 4 18 3
~sich 0 4 1 -2 6 5 7 -2 9 4 15 -2 16 -3 18 -3
~sick 17 3
~side 1 4 3 3 5 2 7 -5 9 7 16 -3
~sie> 0 6 4 2 9 -2 12 -2 14 -2 17 -3
~sign 4 -3 6 5 9 -2 14 4 16 4
~sin> 7 3 9 3
~sinc 9 10 12 2 14 -2 18 -5
~sind 0 2 5 -3 14 2 16 -2 18 5
~sing 0 8 5 8 6 -3 7 6 9 -7 12 -4 13 -3 14 8 15 -2 16 -3 18 -3
~sink 7 4 9 -2
~sit> 9 2 14 3 16 2
~site 9 -2 12 2 14 -2 18 6
~sitt 10 2 18 4
~sitz 8 2 18 2
~sive 4 2 13 4 18 3
~sket 9 3 11 7 15 -2 18 -4
~slab 6 18 14 -3 16 -2 18 -6
~slam 5 3 14 5 15 -2 17 8 18 -5
~slat 6 3 14 4 18 -2
~slee 17 -5 18 6
~slow 10 2 12 3 18 2
~smal 1 -2 14 8 17 -2 18 2
~smel 0 5 13 2 16 6 18 -5
~smok 1 -5 14 -2 15 9 16 7 18 3
~snt> 2 -2 8 4 9 2 11 -3 12 5 13 12 14 -3 15 3 16 -2 17 -2 18 -9
~soak 7 4 9 -3
~sock 1 -2 10 10 18 -2
~soll 1 2 9 -2 10 3 14 -2 15 -2 17 2 18 6
~some 3 2 5 -2 7 -2 10 -2 14 -2 15 3 16 5 17 3
~son> 6 -5 11 4 18 2
~sons 5 2 12 -2 18 6
~soon 11 5 16 2 18 3
~sord 4 -3 16 3
~sorr 1 2 16 -2 18 4
~soun 1 2 12 2 15 -2 18 3
~spac 4 -2 17 2 18 5
~spar 2 5
~spat 4 3 5 3 12 -2 16 -2 18 6
~spaz 8 2 18 2
~sper 14 -2 15 17 16 4 18 -11
~spha 14 5 18 3
~spie 5 -5 9 2 12 8 16 3 17 3 18 -4
~spla 12 6 13 5 18 -4
~spli 6 9 7 -7 9 7 14 -2 18 -2
~spon 4 15 13 2 14 -2 17 -2
~spra 7 -6 9 8 16 2
~spre 7 4 9 -3 15 11 18 -4
~spri 7 -8 9 15 11 3 16 -5 18 -2
~spro 9 -2 17 3 18 4
~spru 2 2 6 -3 7 4 9 -4 12 2 13 5
~spul 9 8 13 7 14 -2 18 -5
~ssch 1 2 14 5 18 -3
~sse> 6 -2 7 -2 10 -2 14 5 16 -3 17 3
~ssed 6 12 14 -6
~ssel 8 18 9 -2 14 -2 15 9 16 -2 18 -11
~ssen 1 2 5 -2 8 4 9 -2 14 -3 15 -3 16 -3 18 9
~sser 7 2 9 16 10 -2 11 5 14 -3 16 -2 18 -7
~sses 6 4 18 -2
~ssga 5 3 6 3 14 -2 18 2
~ssib 11 5 14 2 16 2
~ssin 0 9 5 9 6 -3 12 -5 13 -3 14 9 15 -2 16 -3 18 -3
~sst> 1 7 2 7 6 5 8 -2 11 2 13 -3 15 -2 16 -3 17 -2 18 -4
~sste 9 2 11 3 14 13 18 -7
~ssur 9 5
~ssve 9 -2 17 2 18 3
~sswa 9 -3 11 2 14 2 18 3
~stad 18 2
~staf 3 2 6 2 9 4 14 -3 18 2
~stai 1 6 2 2 3 5 4 -3 6 5 7 7 9 -3 11 -2 14 -5 15 -2 17 3 18 -8
~stal 4 -2 15 4
~stan 4 -2 9 4 10 -2 15 -2 17 4 18 2
~star 7 -2 10 -2 13 7 14 -2 16 -2 17 3 18 4
~stat 1 -2 2 -2 10 2 11 8 14 4
~stay 5 10 10 7 14 -2 17 -2 18 -4
~ste> 6 -3 7 -3 9 6 11 2 14 9 16 7 18 -8
~stec 2 2 10 3 12 2
~steh 7 2 9 2 12 2 14 -3 16 2
~stei 1 4 9 -3 10 -2 14 9 16 4 17 -2 18 -5
~stel 7 -2 10 -2 14 10 16 -2 17 -2 18 5
~sten 1 -2 2 15 5 -2 6 -2 8 -2 10 -3 11 -2 12 -2 14 6 16 2 18 -5
~ster 1 5 2 10 6 4 8 -2 9 -3 10 -2 14 4 15 2 16 2 17 -2 18 -13
~steu 0 4 14 -2 18 3
~stic 12 2 15 2
~stif 15 2
~stik 6 -9 14 -3 16 16
~stil 3 2 7 -2 9 -2 14 2 16 -2 18 6
~stin 1 12 9 3 10 -2 12 -2 14 -3 16 11 17 -2 18 -8
~stio 9 2 11 3 14 2 18 -4
~stoc 6 5 10 16 12 4 14 -5 16 -2 18 -10
~stoh 8 -4 10 2 18 7
~stol 18 2
~stop 9 5 10 4 13 5 14 -2 18 -5
~stor 1 10 6 4 7 12 9 -2 10 -2 11 3 14 -5 16 -5 17 5 18 -12
~stov 13 10 16 -2 18 -2
~stra 3 6 10 -2 14 -2 15 3 18 2
~stre 3 2 8 16 14 -5 15 -2 16 -3 18 -4
~stri 1 -4 6 -2 9 -3 14 32 16 -3 18 -11
~stro 0 2 7 -4 8 3 9 2 10 4 14 -2 15 -2 16 11 18 -7
~stuc 5 3 9 2 10 -2 12 -2 14 2
~stuh 12 14 16 -3 18 -6
~stun 1 2 4 8 9 -2 15 -2 16 -2 17 7 18 -2
~stur 6 6 8 10 9 -2 14 2 16 -3 18 -3
~sund 7 2 17 2 18 3
~supp 0 -2 7 -4 9 3 18 7
~sure 1 3 2 -2 7 -2 9 2 10 2 14 -2
~sver 9 -2 17 2 18 3
~swal 9 -3 11 2 14 2 18 3
~swer 5 4 12 -3
~szah 0 -2 15 4 18 2
~tabl 4 2 7 -2 9 6 15 3 18 -4
~tach 8 -2 9 -2 11 6 17 3
~tack 4 -3 14 5 17 2 18 6
~tadt 18 2
~taff 3 2 6 2 9 4 14 -3 18 2
~tag> 0 7 12 2 14 -2
~tage 5 7 14 -2 16 12 18 -10
~tagl 5 3 18 2
~tags 3 -5 17 13 18 -5
~tain 1 15 5 -2 6 -2 7 16 10 -2 11 -2 14 6 15 -2 16 2 17 -3 18 -19
~tair 1 6 2 2 3 5 4 -3 5 -2 6 5 7 8 9 -3 11 -2 14 -6 15 -2 17 3 18 -8
~take 1 4 7 -2 9 3 10 -4 11 -2 12 -2 13 8 14 7 15 -2 16 -4 17 -2
~tal> 5 16 18 -7
~tall 4 -2 15 4
~tan> 10 -2 14 4 18 5
~tand 4 -2 9 4 10 -2 14 2 15 -2 18 4
~tap> 2 3 7 -2 9 13 13 -3 18 -3
~tark 7 -2 9 4
~tart 9 -2 10 -2 13 10 14 -2 15 -2 16 -2 17 3 18 5
~tast 7 -5 9 19 12 2 18 -7
~tati 1 -2 2 -2 10 3 18 3
~taxe 15 5 18 2
~tays 10 8
~tbew 14 2 16 2 18 2
~tbri 1 2 17 3 18 3
~tch> 8 5 10 10 15 -3 16 -2 17 7 18 -7
~tche 3 -2 7 2 12 6 14 -2 18 4
~tea> 10 2 14 -2 17 5 18 3
~teck 2 2 10 3 12 2
~tect 15 7 18 -3
~ted> 5 8 9 -2 14 4 16 -5
~tehe 18 3
~teht 7 2 9 3 12 3 14 -4 16 2 18 -2
~teig 1 7 7 2 9 -2 14 -3 16 -2 18 -2
~tein 9 -2 10 -2 14 13 16 6 18 -5
~tel> 5 -11 12 18 18 -3
~tell 2 -2 4 -2 7 -2 14 7 17 -2 18 8
~temb 8 2 11 2 14 -2 16 -2 18 4
~ten> 1 -4 2 6 7 -2 8 3 10 -3 13 -2 14 5 15 -3
~tena 17 3
~tens 5 2 12 -2 14 -3 15 6 18 5
~tent 7 5 14 -2 17 2
~ter> 0 2 7 5 9 4 11 2 15 -2 16 -2
~terb 14 3 15 3
~terc 2 2 15 7 18 -3
~tere 18 5
~terf 7 3
~terg 1 3 16 4 18 -3
~terl 4 5 18 3
~term 16 -3 18 12
~tern 2 -4 7 2 9 -3 10 6 14 -3 18 5
~terr 1 -10 6 -4 9 3 11 5 14 5 15 -2 16 2 18 8
~ters 9 5 14 10 16 -5
~tert 1 8 2 15 6 -2 8 -2 14 -2 15 5 16 -2 18 -11
~tery 1 2 15 8 18 -2
~tes> 2 4 6 2 9 5 13 -2 14 4 16 3 18 -7
~test 15 7 17 -2
~tet> 9 2 10 8 11 3 14 -6 16 -3 18 -4
~teue 0 4 14 -2 18 3
~than 1 -2 11 2 14 -4 18 10
~that 4 -2 6 2 7 10
~thda 5 7 18 3
~ther 5 2 7 2 11 2 15 -2
~they 6 4 14 -2 16 -5 17 14 18 -2
~thic 1 3
~thin 1 3 7 5 9 -2 10 -2 11 -2 12 -2 13 -2 14 -3 17 6 18 4
~this 5 8 9 2 14 -5 15 -2 16 -2 18 4
~thou 0 5 3 -2 8 2 13 -2
~thre 12 -2 14 -3 16 8 17 -2 18 6
~thro 3 7 4 6 6 -2 7 6 9 -4 10 3 14 2 18 -9
~ths> 9 2 14 3 16 2
~tice 0 5 5 -3 12 -5 18 10
~tief 6 -3 7 22 9 -2 14 -2 16 3 18 -11
~tiff 15 2
~tig> 5 -2 7 -2 8 3 9 3 12 2 16 -5 18 5
~tigt 9 -2 14 -2 16 2 18 3
~til> 9 -2 17 3 18 6
~tile 6 -12 14 21 18 -4
~till 3 2 7 -2 9 -2 14 2 16 -2 18 6
~time 6 2 14 -2 16 -2 17 -2 18 9
~ting 1 5 2 -2 3 7 4 -2 5 -2 6 -3 7 12 8 -2 9 -3 10 -2 11 4 12 -3 13 -2 14 -3 15 3 16 4 17 7 18 -17
~tink 9 4 14 -2 16 13 18 -5
~tion 2 3 9 -2 10 4
~tisc 14 9 18 -3
~tist 6 2 8 -2 14 2 18 2
~tle> 10 9 12 3 13 -2 18 -2
~tly> 9 2 11 2 14 -2 18 3
~tmen 5 -2 14 -2 17 2 18 2
~toch 3 3 15 3
~tock 6 5 10 16 12 4 14 -5 16 -2 18 -10
~todd 5 20 14 -3 18 -7
~tohl 8 -4 10 2 18 7
~toil 9 10 18 -4
~told 7 4 9 2
~tomo 12 5 18 2
~ton> 1 6 10 -7 12 5
~tonn 7 -2 16 16 18 -7
~too> 5 -2 7 7 11 2 14 -3 16 -2 17 -2 18 3
~top> 1 2 7 2
~topf 6 -3 7 -4 9 11 14 3 18 -2
~topp 9 -2 10 7 13 3 18 -4
~tops 12 3 13 6 18 -2
~tor> 5 2 9 -2 10 -2 11 8 12 6 14 4 16 -4 18 -5
~tore 1 13 2 -2 7 15 14 -2 16 -4 18 -9
~tors 11 4 15 2 18 -3
~tos> 1 -3 7 -3 9 3 18 10
~tove 13 10 16 -2 18 -2
~toy> 4 -2 6 -7 15 2 18 8
~tpun 5 -3 8 3 12 2 14 -3 18 6
~traf 9 2 10 4 14 -3 18 2
~tran 3 4 6 6 7 -2 8 -7 9 -2 10 4 14 6 16 4 17 -2 18 -3
~tras 10 -2 18 5
~trau 16 4
~tree 7 -2 8 14 10 -2 11 -2 14 4 15 -2 18 -5
~trep 1 8 6 5 7 2 9 -3 14 -5 16 2
~tres 1 2 16 6 18 -5
~tric 1 -3 6 -2 9 -3 10 3 14 25 16 -3 18 -5
~trif 1 2 18 3
~trip 2 -2 10 7 13 -4 14 22 16 -4 18 -10
~trom 0 3 9 -2 10 5 16 5 18 -5
~tron 7 -4 9 6 16 10 18 -5
~trop 11 4
~tryi 3 10 8 -4 15 9 16 -2 18 -5
~tsch 1 6 12 3 16 -4
~tsid 1 11 3 2 10 2 14 -2 16 -4 18 -4
~ttac 4 -3 8 -2 9 -2 11 3 14 3 15 -2 17 3 18 5
~tte> 0 3 6 -3 8 -3 11 5 12 -2 14 4 16 2 17 -2
~tten 5 -5 6 3 9 -3 12 3 14 3 15 -2 16 6
~tter 9 5 10 -2 14 3 15 3 16 -3
~ttin 3 6 6 -2 11 -2 14 -3 15 -2 16 8 17 -3 18 2
~ttle 8 -3 9 2 10 7 12 2 13 -2 14 -7 16 9 18 -2
~tton 10 -4 12 10
~ttre 1 2 16 6 18 -5
~ttwo 5 -4 6 3 12 -2 18 10
~tuck 5 3 9 2 10 -2 12 -2 14 2
~tuhl 12 14 16 -3 18 -6
~tund 1 3 15 -2 17 8
~tung 0 2 1 2 4 6 5 2 7 -4 9 3 12 -2 16 -2
~tur> 3 4 5 2 6 -2 8 5 9 -2 14 10 16 -3 17 -2 18 -7
~turd 10 -2 14 2 18 6
~ture 3 -2 5 -2 14 -6 16 6 17 6 18 7
~turn 7 7 9 -3 14 -2 16 -2 18 3
~turz 6 14 14 -3 18 -3
~twas 1 2 10 -2 15 6 17 2
~twee 5 10 14 -2 17 -2
~twic 5 -3 12 5 16 -2 18 3
~two> 3 14 6 -3 12 -2 14 4 16 -2 17 -2 18 -2
~twoc 5 -4 6 3 12 -2 18 10
~twor 16 2 18 4
~tze> 7 -2 9 4 12 4 16 10 18 -10
~tzen 5 -2 7 -3 8 2 9 3 18 2
~tzt> 2 22 6 -3 10 -3 14 -2 15 -2
~tzte 1 -7 14 10 18 5
~ualm 1 3 2 2
~ubbi 6 -4 16 14 18 -3
~uber 6 3 14 -2 16 2
~ubli 18 5
~ubt> 1 -5 18 6
~uch> 1 3 7 -3 9 -2 15 -2 18 8
~uche 1 2 7 3 9 -2 10 -2 14 -2 16 2
~uchm 1 2 15 12 18 -3
~ucht 7 10 9 -2 10 3 11 7 18 -10
~uck> 5 3 9 2 10 -2 12 -2 15 -3 18 5
~ucke 7 8 9 -6 11 2 12 2
~uckr 10 2 14 -2 16 2 18 7
~uckw 8 3 11 3 14 -2 18 4
~uddl 7 -2 14 -2 16 14 18 -4
~udel 7 5 9 -4
~udly 8 -4 17 7
~uen> 9 3 18 6
~uer> 1 -3 6 9 14 -5 18 3
~uern 0 4 14 -2 18 3
~uert 18 8
~uerw 15 -2 16 4 18 4
~uest 1 -11 11 2 16 -2 17 6 18 9
~ufen 9 -2 14 -3 15 10 16 2
~ufge 0 10 5 -7 7 2 8 2 9 -2 12 12 13 -5 14 -3 16 -3
~uft> 9 2 16 3 18 -2
~ufzu 12 14 14 -2 18 -3
~uge> 4 -2 6 5 14 21 16 -2 18 -11
~ugen 1 15 16 -4 17 9 18 -10
~ugh> 0 3 3 -2 7 9 8 10 9 -3 13 -3 14 -3 18 -4
~ught 1 16 14 -4 15 -2 16 -2
~uhe> 9 -2 10 -2 13 2 14 -3 16 -3 18 12
~uher 5 -4 14 4 18 7
~uhl> 12 14 16 -3 18 -6
~uhls 13 12 18 -3
~uhr> 1 -2 9 5 10 2 16 -2 18 2
~uild 0 8 1 -3 2 -2 7 -3 8 6 14 -6 17 5
~ulan 18 4
~ulb> 10 6
~uld> 1 -2 5 -2 7 -2 9 -2 14 5 18 12
~ule> 9 -2 15 2 18 4
~ull> 1 11 6 -2 7 -2 9 -5 10 -3 11 -2 12 -2 14 13 15 -2 16 2 17 7 18 -9
~ulle 7 -2 16 4
~ullr 1 6 16 -4
~ulma 13 4
~ult> 1 3 9 2 11 4 15 -3 18 -2
~umbe 5 -2 9 -4 10 3 14 -2 18 11
~umbr 4 2 5 -2 12 14 16 -2 18 -9
~ume> 9 4 17 12 18 -8
~umge 14 13 16 -3 18 -4
~umme 0 9 9 2 10 -2 11 -2 14 -2 16 -3 18 4
~ummt 2 14 13 3 14 -2 16 -2 18 -5
~umpe 16 15 18 -8
~ums> 9 -2 10 24 14 -4 15 -6 18 -6
~umzu 5 -7 7 -2 12 7 18 4
~unci 18 5
~und> 1 2 2 4 7 2 9 -2 10 -2 14 -3 16 3 18 -3
~unde 6 6 7 3 9 -4 10 -2 11 7 14 -4 15 -2 16 8 17 2 18 -8
~undi 9 4 12 -2 14 2 15 -2 16 4
~undl 1 5 9 -2 14 2 16 -2 18 4
~undr 13 15 18 -6
~unds 12 2 18 3
~ung> 6 -2 9 -2 10 3 11 6 14 -3 15 -2 16 -2 18 2
~unge 1 2 7 -7 9 7 10 3 12 4 18 -3
~ungs 2 2 8 5 16 -2
~unk> 9 15 14 -2 18 -6
~unke 2 5 10 16 12 -2 14 -2 15 -3 18 -8
~unkt 5 -3 8 2 12 2 13 2 14 -3 18 4
~unni 9 -2 17 6 18 2
~unre 4 2 13 4 18 3
~uns> 6 4 7 6 12 -2 14 -4 17 7 18 -4
~unsc 8 3 11 3 14 -2 18 4
~unse 15 3
~unte 1 2 4 2 6 2 7 9 8 8 10 -3 14 -5 15 -2 18 -8
~unti 2 -6 10 6 17 3 18 6
~upbo 0 2 14 2
~uppl 0 -2 7 -4 9 3 18 7
~upst 3 4 17 14 18 -8
~urch 2 2 6 7 10 2 14 -5 16 -2 18 3
~urda 10 -2 14 2 18 6
~urde 1 -3 3 2 8 5 9 -3 14 5 15 -3 16 7 17 -2
~ure> 1 6 9 2 14 -6 16 4 18 2
~ured 1 -3 2 -2 4 3 7 -2 9 -2 18 6
~urge 5 -3 12 2 18 6
~urin 17 -7 18 7
~urla 10 2 18 3
~urn> 7 9 14 -2
~urne 9 -2 14 -2 16 -3 18 3
~urni 1 -6 10 7 14 -5 16 5 18 7
~urnt 10 2
~uro> 5 -4 14 2 16 3 18 8
~urs> 1 -5 4 -2 6 -5 12 -2 14 -2 15 2 16 9 17 12 18 -3
~urst 7 9 9 -3 11 -3
~urt> 3 2 4 -5 14 4 18 7
~urta 1 21 9 -2 14 11 16 -2 18 -14
~urts 14 2 16 2 18 3
~uruc 10 3 16 5
~urz> 1 2 9 -2 10 9
~urze 6 -2 14 7
~usam 4 3 5 4 18 5
~usba 3 -6 4 2 18 9
~usch 7 2 9 6 10 3 14 -4 16 8 18 -8
~use> 1 -2 5 -3 6 3 7 -2 9 2 10 5 12 -4 13 -2 18 9
~usge 8 8 11 2 14 -3 15 14 18 -12
~ush> 8 19 9 6 14 -4 18 -8
~usha 14 -3 18 7
~ushi 7 4 9 -3
~usor 4 -3 16 3
~uss> 2 2 7 -6 9 14 10 -2 12 2 14 3 15 -2 16 -3
~usse 6 2 7 -2 8 11 12 3 15 5 16 -2 18 -8
~ussg 5 3 6 3 14 -2 18 2
~usst 9 2 11 3 14 13 18 -7
~ust> 6 8 8 4 9 -2 11 2 15 -4 16 -4 17 2 18 -3
~usta 1 3 7 -2 9 5 10 -2 14 2 16 -2 18 3
~ustu 6 -2 8 10 14 6 16 -2 18 -2
~ute> 5 -2 9 -2 12 -2 14 -2 16 8 17 3 18 3
~uten 0 6 5 7 6 2 8 -2 9 -2 12 -2 16 -2 18 -4
~utes 7 3
~utet 4 2 9 4 16 -4 18 -2
~uto> 18 3
~utos 1 -3 7 -3 9 3 18 10
~utsi 1 11 3 2 10 2 14 -2 16 -4 18 -4
~utt> 6 -2 8 -4 9 3 14 11 15 -2 16 2 17 -2
~utte 14 7 16 8 18 -8
~utti 14 -2 16 16 18 -5
~utto 10 -4 12 10
~utz> 6 4 14 6 18 -4
~utze 7 -2 9 4 12 5 16 -2 18 -3
~valv 7 3 9 2 14 -2
~vanc 7 5 14 -2 17 2
~vato 5 4 10 -2 12 11 18 -4
~ved> 4 -2 5 5 12 -3 18 3
~vely 18 7
~veme 6 3 14 10 16 2 18 -8
~ven> 1 4 2 13 10 -3 11 -2 13 2 18 -4
~veni 6 -2 8 3 16 -2
~ver> 1 -2 2 5 6 8 7 -3 9 -3 11 -2 13 -2 14 3 15 3 17 -2
~vera 14 2
~verd 4 3 6 -4 14 -3 15 6 16 8 18 -4
~vere 13 4
~verf 9 -2 16 6
~verl 14 -2 15 4 18 4
~vern 15 5 18 2
~verp 2 18 13 -8 18 -4
~verr 0 3 1 2 16 -4 18 2
~vers 7 -4 9 3 14 -2 15 -2 16 -2 18 12
~verw 10 4 14 -2 18 3
~very 4 -2 7 3 10 -2 14 -2 15 -2 17 7
~ves> 9 5 14 -2 16 2 18 2
~vice 12 4
~viel 5 -3 12 4 14 -3 18 7
~vier 18 2
~ving 1 2 6 -3 9 3 14 2
~voll 1 -2 7 2 9 -2 16 9 18 -5
~vom> 1 -3 6 11 7 -4 9 -2 10 8 14 -3 18 3
~von> 4 4 6 3 9 -2 14 -2 17 3
~vor> 1 10 7 -4 14 3 18 -3
~vora 0 2 13 2 14 -2 18 4
~vorb 4 3 5 2 9 -2 16 10 18 -3
~vorg 18 2
~wach 14 -6 16 8
~wack 6 -4 9 14 14 8 16 -2 18 -6
~wage 7 4 8 -3 9 -2 12 3 18 6
~wait 9 -2 10 2 15 2 18 5
~wake 8 -2 17 13 18 -4
~walk 7 -2 8 12 10 -2 14 4 16 -2 18 -3
~wall 6 -2 14 8 16 9 18 -5
~walt 9 -2 10 3 14 5 15 -2 16 -2
~wand 3 -2 6 7 7 8 9 -2 10 -2 14 7 16 -3 18 -8
~wann 11 2 12 3 14 -2 15 2 16 -2 18 3
~want 5 -2 6 2 7 -2 12 -4 14 -2 15 3 18 9
~war> 1 3 9 -3 10 -2 11 -2 14 -3 15 -2 16 -3 18 11
~ward 7 2 8 -3 14 9 18 -3
~warm 7 -2 9 -8 10 -2 11 29 13 4 14 -2 18 -9
~wart 10 11 11 2 14 -6 18 -3
~waru 18 4
~warz 1 7 6 -2 9 -2 14 13 16 -2 18 -7
~was> 4 2 7 -2 10 -3 11 -2 13 -2 14 -3 16 5 18 5
~wasc 7 2 13 9 16 -2 18 -4
~wash 0 -2 2 2 9 3 13 11 14 -2 18 -3
~wass 7 2 9 17 10 -2 11 5 14 -3 16 -2 18 -7
~wate 7 7 9 14 10 -2 11 4 14 -3 16 -3 18 -8
~way> 5 -2 6 8 10 -3 11 -2 16 -2 17 -2 18 5
~weat 18 7
~webs 9 -2 12 2 14 -2 18 5
~wed> 9 3 10 -2 11 6 15 -2
~wedn 14 5 18 2
~week 9 3 14 -2 16 3 17 3 18 2
~ween 5 10 14 -2 17 -2
~weg> 9 3 18 4
~wei> 5 8 7 -5 10 2 14 4 18 -4
~weis 7 -2 9 6 18 3
~weit 1 3 16 -2 18 2
~welc 18 5
~well 1 -6 4 8 9 -2 11 2 16 5
~wemm 9 2
~wenn 1 -2 2 8 3 2 7 -2 9 3 10 -3 18 2
~went 1 17 5 -2 9 -2 12 -3 14 -2 16 4 17 -2 18 -5
~wer> 1 -2 2 11 5 -2 6 -2 7 -6 8 -4 9 15 11 -2 12 -2 15 -3 16 4 17 -2
~werd 6 -2 9 5 10 2 14 14 17 9 18 -19
~were 1 -3 9 4 18 4
~werk 5 -4 7 -2 12 2 16 5 18 5
~wet> 9 -2 14 19 16 2 18 -10
~what 14 5 18 5
~when 4 -4 5 -2 6 -2 7 -2 9 4 10 7 11 -2 12 6 13 -3 15 7 16 -2 18 -7
~wher 0 -2 1 -3 2 -2 9 -2 14 -2 16 7 18 9
~whic 10 12 18 -4
~whil 3 2 9 -3 18 4
~who> 0 -2 7 -3 9 -2 14 -2 16 2 18 11
~whol 9 2 16 -2 18 2
~why> 9 2 14 3 18 3
~wice 5 -3 12 5 18 3
~wie> 0 21 9 -2 10 3 13 -5 14 -2 16 -9
~wied 5 2 15 -2 16 -2 18 8
~will 9 3 11 2 15 -2 18 2
~wind 0 2 6 5 14 2 18 -4
~wing 0 8 6 16 7 -2 9 -4 14 -4 16 4 18 -8
~wir> 5 -2 12 3 16 -2 18 4
~wird 4 -2 7 6 10 -2 11 -3 13 3 14 -3 15 -2 16 -3 17 3 18 6
~wire 2 4
~wisc 5 6 14 -2 18 2
~with 0 -2 5 -2 7 -2 9 -2 12 3 17 7 18 6
~wlan 15 2 18 5
~wly> 18 4
~wnst 1 2 7 20 8 2 14 -3 17 -2 18 -9
~woch 0 2 5 -3 7 -2 9 5 14 -2 18 5
~wohl 0 6 8 -3 18 2
~wohn 0 -2 1 2 8 5 11 8 14 -4 15 2 18 -3
~woll 10 3 16 2
~woma 4 2
~wont 8 -2 11 2 13 4 14 10 16 -3 18 -5
~work 5 -3 7 -3 9 3 10 3 13 2 14 -3 18 5
~wort 16 2 18 4
~woul 4 -2 7 -2 12 3 16 -2 18 7
~wuns 8 3 11 3 14 -2 18 4
~wurd 1 -3 3 2 8 5 9 -3 14 5 15 -3 16 7 17 -2
~xact 14 -2 15 2 18 4
~xcel 3 2 6 2 9 4 14 -3 18 2
~xes> 14 -2 15 5 18 2
~xpec 1 2 8 2 14 -3 16 -3 18 6
~xplo 1 7 18 -3
~yard 2 6 5 -2 7 17 10 -4 11 -2 14 -4 15 -2 16 -4 17 12 18 -13
~ybod 1 8 8 8 9 -3 11 2 14 -8 16 -3
~year 7 -4 14 4 15 3 16 -2 18 2
~yell 0 13 9 -2 18 -2
~yer> 13 6 18 -2
~yes> 0 4 1 15 10 -2 13 -2 14 -3 16 -3 17 -2
~yet> 18 3
~ying 3 6 4 7 8 -3 9 -3 10 -2 14 -5 15 5 16 5 18 -6
~yone 8 6 15 -2 16 -2 18 7
~you> 2 5 5 -2 7 -5 9 -2 14 -3 15 3 16 -2 17 -2 18 13
~your 1 -4 7 3 11 3 14 -2 16 2 18 4
~ythi 1 5 4 -4 7 10 12 -2 16 -2 18 2
~ywhe 0 -2 4 2 16 10 18 -2
~zahl 1 -4 7 -3 9 -2 10 4 14 -6 15 4 18 11
~zahn 8 -2 14 2 18 3
~zaun 7 -3 9 3 14 7
~zehn 7 5 12 -2 15 6 16 -2 18 -2
~zeig 5 -6 11 5 12 6 13 5 18 -3
~zeit 1 2 5 -3 8 3 12 2 14 -3 18 4
~zen> 6 -2 7 -4 9 6 13 2 14 2 16 -2 18 4
~zieg 6 18 14 -4 18 -7
~zieh 0 2 9 -2 13 3 16 3 18 -2
~zier 8 2 18 2
~zimm 6 3 8 -6 11 4 14 6 18 -2
~zing 9 -2 10 -2 11 7 14 -2 16 -2 17 19 18 -7
~zisc 0 4
~zkor 11 5
~zlic 8 3 11 3 14 -2 18 4
~ztes 14 10 18 -4
~zug> 4 -2 7 -2 9 -2 12 14
~zum> 6 2 9 -2 14 -2 18 9
~zund 11 24 13 3 14 -2 18 -14
~zung 11 15 18 -5
~zur> 7 2 9 -2 14 -3 17 2 18 5
~zuru 10 3 16 5
~zusa 4 3 5 4 18 5
~zust 1 2 7 -2 9 4 10 -2 14 2 16 -2 18 3
~zwei 5 7 7 -5 10 2 14 4 18 -4
~zwis 5 7 14 -2 16 -3 18 3
~абки 9 5
~абус 12 6 18 -2
~абут 14 -2 16 10 18 -3
~авар 6 -5 9 13 11 -2 14 7 16 -2 18 -6
~авес 12 2 16 3 18 2
~авил 5 2 12 -2 14 3 18 3
~ався 4 13 9 3 12 2 14 -4 15 2 18 -6
~авто 4 -3 5 -3 13 -2 14 2 18 10
~автр 16 -2 18 7
~авут 16 7 18 -2
~агат 7 -4 16 3 18 6
~агаю 13 2
~агою 1 2 14 3
~адат 4 4 10 -2 18 5
~адаю 6 8 16 -5
~адає 5 -2 6 5 10 7 12 5 14 -4 18 -4
~аде> 6 9 18 -3
~адні 15 3 18 4
~аду> 6 2
~адут 7 -4 9 14 11 -4 18 -2
~азд> 1 8 3 -2 14 -2 18 2
~азда 10 3 18 2
~азов 11 2
~азом 0 2
~азон 3 -9 6 -4 14 7 16 4 17 -3 18 9
~азу> 5 3 9 2
~аида 6 -2 16 -2 18 8
~аион 5 2 12 -2 14 3 18 3
~аиті 15 3 18 4
~аков 4 14 7 4 9 2 14 -2 18 -8
~акон 2 5 9 2 14 -5 18 6
~акри 7 2 14 2 18 2
~аку> 12 2 16 2 18 2
~ала> 1 -2 4 7 6 -3 16 2 18 3
~алас 10 5 12 -2 13 5 14 -4
~алах 1 2
~але> 7 -2 9 2 11 3 18 -2
~алег 10 3 18 2
~ален 9 6 11 12 12 2 16 -3 18 -8
~али> 3 5 5 -2 7 -9 8 5 9 -2 10 -2 14 4 15 3 16 9 17 -2 18 -3
~алив 2 4 7 2 10 -2
~алил 6 2
~алис 1 3 7 2 11 2 13 -2 14 -2 16 -2 17 2 18 4
~алка 2 8 6 -3 13 -4 14 6 18 -2
~алки 13 3 16 9 18 -3
~алко 4 9 8 -3 14 2 16 3 18 -3
~ало> 5 -3 7 10 9 -5 12 11 14 -4 18 -6
~алос 7 -4 9 -3 11 3 17 3 18 6
~алу> 9 3 16 9 18 -4
~альн 2 12 9 -2 13 3 14 -2 18 -5
~альт 6 -2 14 7
~алюв 5 -3 12 10 14 -4 16 15 18 -10
~алі> 2 -2 7 -2 9 3 18 7
~аліз 6 11 9 4 14 -3 15 -2 16 -3 17 4 18 -6
~амав 9 4 12 3 14 -4 15 4 18 -2
~амал 8 9 10 4 12 -2 13 4 14 -7 16 -2 18 -2
~аман 6 -2 14 14 18 -3
~аме> 5 -2 6 3 14 -3 15 2 16 -2 18 10
~амер 6 -2 13 4 15 6 18 -2
~ами> 3 -4 5 9 7 10 9 -4 10 -2 12 4 15 -2 16 -2
~амик 2 3 8 8 14 -4
~амкн 5 2 8 4 18 -2
~амо> 0 4 18 4
~амок 5 2 8 5 14 -3 15 8 16 -2
~ампа 10 13 12 -3 18 -3
~ампо 10 13 18 -5
~амін 10 3 12 3 16 -2 18 -3
~ана> 6 -3 7 -3 9 3 14 13 16 -2 18 -3
~анал 9 6 16 -2
~анг> 7 3 9 -3
~ане> 13 2
~ании 16 2
~анку 3 -3 14 -2 17 17 18 -4
~ання 9 4 14 -2 18 2
~анні 5 2 7 -4 9 7 14 6 18 -5
~ано> 0 14 7 -2 9 3 11 -6 13 5 14 -2 18 -5
~анов 14 3 18 3
~анує 2 6 9 2 14 -2
~анці 1 2 16 -2 18 11
~анчи 6 -2 16 -2 18 8
~ані> 4 -3 6 -3 8 3 14 4 18 3
~анія 18 3
~апад 4 2 5 -2 10 8 12 5 18 -6
~апал 3 2 11 5 13 2 18 -2
~апах 9 3 14 -2 16 12 18 -5
~апає 2 2 9 2
~апис 15 6 18 3
~апіз 14 4 18 5
~араз 1 8 3 -2 14 -2 18 2
~аран 13 2
~арах 7 -4 9 -4 14 4 18 5
~арба 14 2
~арбу 14 19 18 -8
~арея 11 6 17 -3
~ареі 11 3
~арко 4 -3 16 2 18 9
~арти 0 6 8 8 9 -3 11 -3 14 -5 18 3
~аряч 9 8 11 11 14 -2 16 -2 18 -5
~арі> 6 -2 7 2 14 2
~аріи 6 -5 7 2 9 2 14 8 16 -2
~асад 6 2
~аска 14 10
~асти 6 -2 14 4 16 -2 18 2
~астр 5 9 18 -4
~асфа 6 -2 14 7
~ась> 9 6 10 3 12 -2 13 3 14 3 16 -2 18 -7
~ася> 1 3 13 -2
~атар 1 -2 11 7 15 3 17 -2
~ати> 1 3 7 3 10 -2 14 4 15 -2 16 -4
~атис 5 3 6 5 14 -2 16 -4 18 5
~атки 6 -2 16 5
~ато> 7 -4 16 3 18 6
~атол 1 2 4 -2 7 3 18 3
~атур 6 2
~ать> 17 8 18 -2
~атьк 8 2 10 4 14 -2
~аті> 7 16 9 -2 14 -3 18 -4
~афки 1 3 13 -2
~ахил 6 4 14 -2
~ахло 5 13 14 -2 18 -4
~ахне 0 2
~ахну 1 2
~аход 6 4 10 2 14 -2 16 -4 18 5
~аху> 6 11 9 -2 14 -4 16 -2 18 2
~ахув 7 -4 9 -4 14 4 18 5
~ацює 9 2 10 6 12 3 14 -2 18 -3
~ація 5 -2 12 3 14 2 15 -2 16 -2 17 8
~аціє 9 4
~ачил 16 8
~ачин 9 2 14 10 15 -2
~ачує 1 2 18 2
~аше> 6 6 18 2
~ашин 1 2 2 13 9 -4 13 3 14 -2 15 -2 17 4 18 -5
~ашно 10 4 18 -2
~ашом 10 2 18 3
~ащал 1 2 4 -2 7 3 17 2 18 3
~аюся 16 -2 18 7
~ают> 9 9 18 -3
~ають 2 -2 4 -2 7 2 9 -3 11 -2 12 -3 13 -2 14 5 15 5 17 21 18 -13
~аяву 18 4
~аємо 6 4 7 20 10 -2 14 -4 16 -2 18 -4
~аєть 0 3 2 3 4 6 6 8 7 2 8 2 9 -2 14 -5 15 2 16 -2 18 -10
~бабу 12 6 18 -2
~бага 7 -4 16 3 18 6
~баку 12 2 16 2 18 2
~балк 4 9 8 -3 14 2 16 3 18 -3
~бало 9 -3 11 3 17 3 18 2
~бата 1 -2 11 7 15 3 17 -2
~бать 10 4 16 2
~бачи 16 9
~без> 6 2 8 3 9 9 14 -2
~безп 18 3
~бето 6 -2 14 4 18 2
~бив> 3 -13 15 7 17 -4 18 12
~били 2 7 3 7 8 3 10 -2 14 -2 17 -2 18 -3
~бира 7 8 14 -2 16 4 18 -3
~бита 9 2 14 3 16 -3
~бите 16 6
~бкии 9 5
~блен 13 2 18 6
~блуп 14 2
~бна> 4 3 7 -2 12 3 14 2 16 -2 17 3 18 2
~боил 9 -2 11 6
~боку 1 4 14 -2 16 -2 18 5
~бори 14 -2 15 2 18 8
~боту 5 2 18 5
~брат 5 3 6 10 14 -2 16 -3
~бращ 1 2 4 -2 7 3 17 2 18 3
~брии 10 2
~брог 1 2 7 2 18 7
~брыи 5 6 7 5 14 -2
~бува 3 8 9 2 14 6 17 -2 18 -7
~буде 1 -3 10 4 16 6 18 -2
~буди 7 -3 9 4 11 -2 18 3
~буду 9 -2 14 -3 15 9 18 5
~будь 18 6
~була 14 -2 15 4 18 4
~буру 6 4
~бус> 14 4 18 5
~буся 12 6 18 -2
~буть 14 -2 16 10 18 -3
~бєть 2 19 13 -8 18 -3
~біль 9 2 14 -2 18 4
~біля 0 3 3 2 5 -2 8 -2 10 4 12 -4 14 6 16 -2 18 2
~біця 14 2 16 -2 18 3
~вав> 5 -3 6 3 12 12 16 -2 18 -7
~ваго 1 2 14 3
~вазо 3 -9 14 2 17 -3 18 11
~вал> 5 -2 14 11 18 -4
~вали 3 4 6 8 7 -4 9 -3 10 -2 14 -4 16 10 17 -3
~вало 7 13 9 -5 14 -4
~валу 9 3 16 9 18 -4
~валь 9 3
~валі 2 -2 7 -2 18 8
~ванн 5 2 9 7 14 5 16 -2 18 -5
~вані 4 -3 8 4 14 -4 18 4
~варт 0 6 8 8 9 -3 11 -3 14 -5 18 3
~варі 6 -5 9 5 14 8 16 -2 18 -2
~вас> 16 -2 18 7
~вати 8 -2 9 -2 14 18 16 -3 18 -3
~вач> 9 7 14 -2
~ваше 6 6 18 2
~ваю> 18 7
~вают 5 2 7 6 9 -2 12 -3 14 2 16 -2 17 17 18 -9
~ває> 2 2 9 8 10 9 11 -2 13 2 14 -2 18 -9
~ваєм 6 6 18 2
~ваєт 7 7 9 -2
~вго> 6 3 18 5
~вдом 14 -4 15 10 16 -2 18 5
~вдяч 10 3 18 2
~вели 0 2 5 2 18 4
~вемо 18 4
~вере 14 2
~верн 6 2 18 4
~верс 1 9 6 5 14 -2 16 -5
~верт 14 -2 15 6 16 -3 18 4
~верх 5 14 9 -2 10 -2 12 10 15 -2 16 -2 17 11 18 -20
~веря 8 2 14 -4 15 25 18 -11
~вері 5 4 8 6 10 -2 14 7 16 -2 18 -2
~вест 12 2 16 3 18 2
~весь 7 -5 9 6 14 -2 16 -2 17 11 18 -2
~вета 1 2 4 -2 7 3 17 2 18 3
~вече 10 5 18 -2
~вечо 17 5 18 -2
~вечі 14 -2 18 5
~вже> 5 6 7 2 9 -2 11 8 13 -2 14 -4 15 -2
~вжит 6 5 16 -4 18 6
~виби 8 4 10 14 13 -2 14 -2 18 -5
~вибр 5 4 18 -2
~видк 5 -2 7 -2 12 3 14 2 17 2 18 3
~вии> 4 2 14 2
~виит 5 2 18 2
~вико 13 2
~вили 9 3 14 -2 18 4
~вило 5 2 12 -2 14 3 18 3
~вима 13 2
~вими 10 12 18 -3
~вимк 7 -2 9 4 12 8 14 -2 18 -3
~винн 13 2
~вино 7 8 9 -7
~випа 4 22 14 -6 18 -5
~вирі 16 4 18 2
~виса 2 2 6 -2 16 6
~виси 5 15 7 -2 9 2 14 -2 16 -2 18 -8
~вити 14 9 18 -4
~витк 5 2 12 -2 14 3 18 3
~витя 5 10 12 -4 13 10 18 -5
~вихі 10 3 14 -2 15 -2 17 10 18 -2
~вка> 13 5 14 7 18 -3
~вклю 14 11 18 -5
~влят 15 2
~вмик 9 -2 10 4 11 5 13 2 18 -2
~вно> 7 2 14 -2
~вноч 17 9 18 -5
~вні> 18 6
~вого 1 4 13 -2
~вода 2 2 7 10 9 8 14 -2 18 -9
~води 2 8 9 9 10 -2 11 3 13 -5 15 -2 16 5 18 -6
~воду 2 -2 7 -7 9 14 10 2 11 -2 13 2
~воді 1 9 7 2 9 -3 16 -3
~вом> 5 3
~вони 15 8 16 -2 18 3
~ворі 1 -3 3 2 7 11 9 -2 14 8 15 11 17 -2 18 -16
~восе 6 2 16 2 18 3
~воі> 13 2 14 -3 15 6
~впал 6 3
~впчи 16 2
~все> 1 20 6 3 9 -2 10 -3 14 -4 15 -2 16 -3 17 -2
~вста 14 4 15 2
~всти 7 25 9 -2 14 -4 16 -2 18 -8
~всьо 9 4 11 -2 18 5
~вся> 4 8 10 -2 14 8 16 -2 18 -2
~всі> 1 2 14 -2 18 3
~вто> 4 -3 16 2 18 5
~втоб 14 4 18 5
~втом 5 -2 6 2 10 3 14 -2 18 4
~втра 16 -2 18 7
~вути 16 7 18 -2
~вход 6 3 8 -2 10 2 14 -4 15 2 18 5
~вхід 8 2 14 5 18 -2
~вчав 14 4 18 3
~вято 6 7 8 3 14 -2
~від> 0 13 1 -2 2 11 4 -3 11 -6 13 -5 16 2
~віда 7 3 9 2 18 2
~відд 0 4 18 4
~відк 0 -2 5 2 12 -2 14 4 18 3
~відн 9 3 10 2
~відп 4 2 6 -2 7 3 14 2 16 -2 18 4
~відр 7 14 9 -2 14 -2 18 -5
~відч 13 2 14 4 18 2
~відь 4 4 7 5 10 -2
~віді 13 2
~візо 12 2 14 -2 18 8
~вік> 3 2 18 2
~вікн 1 2 4 8 14 2 16 -2 17 2 18 -3
~він> 4 13 5 12 12 -6 16 -2 18 -7
~вір> 8 4 14 3 18 -2
~вірк 18 4
~віта 3 -5 8 3 12 2 14 -2 17 -2 18 12
~вітл 1 3 5 2 10 15 12 -2 14 -2 18 -5
~газ> 18 13
~газо 0 2 6 -3 14 3 16 2 18 -2
~газу 0 2
~гано 0 14 4 2 7 -2 9 5 11 -7 13 6 18 -8
~гара 1 8 3 -2 14 -2 18 2
~гаря 9 8 11 11 14 -2 16 -2 18 -5
~гато 7 -4 16 3 18 6
~гаю> 13 2
~гаєм 7 25 9 -2 14 -4 16 -2 18 -8
~гим> 14 3 18 5
~гли> 5 7 6 -3 16 5 18 -5
~гові 14 3 16 2
~годи 5 23 12 -6 14 -2 18 -5
~голо 6 11 7 -2 14 -3 17 2 18 -5
~гори 1 6 13 4 18 -3
~горо 6 -2 14 10
~горя 9 9 10 2 18 -5
~горі 1 4 10 9 13 -2 18 -4
~гою> 1 2 14 3
~грож 3 3 18 7
~гріє 13 4 18 -2
~гуде 12 2 13 3
~гуля 11 3 14 -2 16 2
~гідь 10 3 18 2
~гілк 6 8 14 -6 16 3
~даду 7 -4 9 14 11 -4 18 -2
~дале 10 3 18 2
~дами 5 -4 7 4 9 -3 12 6
~дамо 0 4 18 4
~данч 6 -2 16 -2 18 8
~дати 4 4 10 -2 18 6
~дах> 7 4 9 -2 16 12 18 -5
~даху 6 11 9 -2 14 -4 16 -2 18 2
~даю> 9 -2 16 2 18 8
~дают 5 -2 6 6 14 9 18 -6
~дає> 6 3 10 4 12 3 14 -4 15 4 16 -2 18 -4
~двал 2 -2 9 2 14 5 16 3 18 2
~двер 5 2 8 5 10 -2 14 3 15 9 16 -2 17 2 18 -7
~двор 1 -3 2 -2 3 2 5 -2 7 10 9 -3 11 -2 12 -2 13 -2 14 7 15 11 16 8 17 -2 18 -15
~ддам 0 4 18 4
~девя 6 8 12 6 18 -4
~деи> 9 2 11 -3 13 2 14 -2 18 3
~демо 10 4 16 2
~день 5 2 9 2 11 6 14 -3 15 -2 17 6 18 -7
~дере 5 2 6 2 14 6 16 -10 18 6
~деся 18 4
~дзво 15 7 16 -2 18 7
~див> 1 2 11 7 18 -3
~дим> 1 2 16 4
~диму 15 5
~дини 5 11 14 -2 15 2 18 -2
~динк 7 -2 9 2 11 -2 18 4
~дино 7 -2 9 4
~дині 4 2 5 6 12 4 14 -2 18 -4
~дисп 9 10 11 -2 12 4 18 -3
~дити 0 4 4 5 12 3 14 -5 16 -5 18 4
~дить 2 11 7 -5 9 8 10 2 11 -3 12 -2 13 -5 14 -2 16 3 18 -4
~диха 0 2 1 7 4 5 9 2 16 -4 18 -3
~дка> 5 -2 7 -2 12 2 14 2 17 2 18 4
~дки> 1 3 14 4 16 -3 18 2
~дкри 5 3 12 -2 15 2
~длог 7 2 9 -2 14 5 16 2 18 -2
~длоз 9 2
~дних 16 2
~дно> 11 2 16 2
~днов 9 3 10 2
~днор 1 2 11 2 18 2
~дня> 18 5
~днє> 13 2
~дні> 8 2 14 3 15 -2 16 -2 17 7 18 -3
~дніш 15 3 18 4
~доба 9 -3 11 3 17 3 18 2
~добр 1 2 5 3 7 4 9 -2 14 -2 15 -2 18 5
~довг 6 3 18 5
~дого 14 3 16 2
~дода 9 -2 16 2 18 8
~докл 15 3 18 4
~дом> 6 4
~дома 14 -4 15 10 16 -2 18 5
~домо 2 -4 15 12 18 -2
~донь 6 2 16 2 18 3
~допо 9 4 12 -2 14 -2 17 -2 18 6
~доро 6 -2 14 22 18 -10
~дорі 1 17 2 -3 6 -2 9 -4 10 6 14 -4 15 -2 16 14 17 -2 18 -14
~досі 1 -2 16 2 18 5
~дощ> 6 -2 7 25 14 -4 16 -2 18 -7
~дпал 6 -3 10 -2 13 3 14 7
~дпис 18 4
~дпов 4 3 7 5 14 -2 16 -2 18 2
~дпус 1 -2 5 -2 12 -2 18 6
~драз 5 3
~дрот 2 2
~друг 14 3 18 3
~дста 5 2 12 -2 14 3 18 3
~дтік 9 2
~дуже 7 -5 9 -3 11 4 16 2 17 4 18 3
~дуть 0 13 7 -4 9 24 11 -9 14 -2 18 -10
~дчин 8 -2 13 2 14 4 16 -2 18 2
~дъез 9 -3 10 3 14 9 16 9 18 -8
~дяку 1 5 3 -2 5 -2 10 -2 14 -5 15 -2 17 -2 18 13
~дять 5 -4 6 4 9 2 10 -2 12 6 14 6 16 -2 18 -6
~дячн 10 3 18 2
~дів> 1 3 6 4 16 -4 17 2 18 2
~діва 6 6 18 2
~дізд 7 -2 8 6 14 2 16 3
~діти 9 2 16 -4 18 4
~дітя 9 -3 11 3 17 3 18 2
~еба> 10 3 14 17 16 -9 18 -3
~ева> 14 -2 16 -4 18 9
~ево> 6 4 14 10 16 -10
~евом 5 3
~евят 6 8 12 6 18 -4
~евір 18 2
~егли 6 -2 16 6
~егор 10 9 18 -4
~егід 10 3 18 2
~едзв 16 -2 18 9
~едив 1 2 11 7 18 -3
~един 5 6 12 4 14 -2 18 -3
~еднє 13 2
~едст 5 2 12 -2 14 3 18 3
~еду> 14 4 18 3
~едь> 6 12 11 2 14 -3 18 -5
~еділ 7 -2 9 3 12 3
~ежа> 1 13 18 -7
~ежит 2 7 10 -2 14 3
~ежно 18 3
~ежі> 1 -15 9 3 16 6 18 10
~езак 14 -5 18 6
~езні 14 3
~езпе 18 3
~еки> 18 3
~екри 7 4 9 -4
~ект> 5 2 12 -2 14 3 18 3
~ектр 9 -2 10 13 13 2 18 -6
~еку> 1 2 11 2 18 2
~елек 9 -2 10 13 13 2 18 -6
~елеф 9 2 14 -2 18 5
~елик 0 2 5 2 7 -2 14 -3 18 5
~елич 14 3
~ель> 1 -2 2 5 8 4 10 9 12 2 14 -5 16 -4 18 -4
~еля> 2 -3 6 3 14 20 16 -2 18 -8
~елі> 6 -2 7 14 16 3 18 -5
~емає 1 3 7 -2 9 11 10 2 11 7 14 -3 15 -2 16 -2 18 -6
~емлі 2 7 7 27 9 -2 10 -2 14 -3 15 -2 16 -2 17 -2 18 -12
~емо> 6 -2 7 -2 9 -2 10 2 11 10 15 -2
~емож 5 -2 7 -6 9 6 18 3
~емон 6 -2 7 -6 9 2 12 2 14 10 17 8 18 -7
~ена> 5 2 6 -3 14 6
~ене> 3 3 14 -2 16 3
~енем 7 2
~ени> 6 2 16 2 18 3
~ении 4 2 12 7 14 -3 15 15 18 -11
~ення 7 -2 10 3 11 7 16 -2
~ено> 13 2 18 6
~ень> 5 2 11 5 14 -3 15 -2 17 6 18 -4
~ені> 8 2 14 -2 16 5 18 2
~еодн 1 2 11 2 18 2
~епла 11 3
~епов 9 -2 16 10 18 -5
~епри 0 5 9 5 11 -2 16 4 18 -3
~ера> 15 4
~ерди 12 -2 16 6
~ерев 5 2 6 2 14 5 16 -8 18 6
~ерег 10 9 18 -4
~еред 5 3 11 2 16 -3 18 4
~ерез 4 -3 5 -3 9 8 11 -3 14 -2 18 4
~ереи 14 2
~ерек 7 4 9 -4
~ереп 9 -2 16 10 18 -5
~ери> 14 7 16 10 18 -8
~ерил 14 12 18 -7
~ермі 9 2 14 -2 18 3
~ерне 2 -3 6 2 9 -2 10 9 14 -2 16 -2 18 2
~ерсі 1 9 6 5 14 -2 16 -5
~ерта 14 -2 15 6 16 -3 18 4
~еру> 15 4 18 3
~ерха 5 17 18 -8
~ерху 5 -2 7 3 12 4 16 -2 17 16 18 -11
~ерце 4 3
~еры> 5 5 7 4 9 -2 12 5 14 -2
~ерях 8 2 14 -4 15 25 18 -11
~ері> 5 3 8 5 14 6 16 -2 18 -2
~ести 12 2 16 3 18 2
~есь> 7 -4 9 8 11 -2 14 -2 16 -2 17 10 18 -2
~есят 18 4
~ета> 1 2 4 -2 7 3 17 2 18 3
~етка 10 8 12 -2
~етон 6 -2 14 4 18 2
~етче 9 10 11 -2 12 4 18 -3
~етьо 10 2
~етіи 9 3
~етім 14 3 18 5
~ефон 9 2 14 -2 18 5
~ече> 7 4 9 3 13 3 18 -3
~ечер 10 5 18 -2
~ечор 17 5 18 -2
~ечір 14 -2 18 5
~ешка 1 2 9 -2 16 -2 18 8
~жає> 1 -2 2 -3 5 -2 10 10 12 15 14 -2 16 -2 18 -7
~жден 9 10 11 10 14 -2 18 -9
~жежа 1 13 18 -7
~жежн 18 2
~жежі 1 -15 14 2 16 6 18 11
~жеку 1 2 11 2 18 2
~жен> 10 2 14 -2 16 2 18 2
~жива 18 7
~живе 18 4
~жити 6 5 16 -4 18 6
~жить 2 6 14 2
~жку> 14 -3 16 15 18 -3
~жлив 5 -2 7 -6 9 6 18 3
~жна> 4 -2 8 3 12 2 18 3
~жноі 18 3
~жніи 7 10 12 3 14 8 16 -2 18 -8
~жуть 9 8 11 -3 16 -4 18 5
~жінк 4 3
~жіть 3 2 5 3 12 -2 18 5
~зава 1 -2 2 -3 6 12 10 9 14 4 16 -4 18 -7
~заве 12 2 16 2 18 4
~завт 16 -2 18 7
~зазд 10 3 18 2
~зако 2 5 9 2 14 -5 18 6
~закр 7 2 14 2 18 2
~зали 2 3 7 -2 10 -2 14 -2 16 3 18 3
~зами 2 3 8 8 14 -4
~замк 5 2 8 4 18 -2
~замо 5 2 8 6 14 -3 15 9 18 -4
~замі 10 2 12 2 16 -2 18 -2
~запа 2 -2 5 -2 9 2 10 5 11 2 12 3 14 -3 16 9 18 -8
~запі 14 4 18 5
~заст 5 9 18 -4
~зати 14 6 18 -2
~захл 5 13 14 -2 18 -4
~захо 6 4 10 2 14 -2 16 -4 18 5
~заці 9 5 16 -2 17 5 18 -2
~зачи 9 2 14 10 15 -2
~заяв 18 4
~збир 7 10 14 -2 18 -3
~збит 6 -2 8 -2 16 4
~збор 14 -2 15 2 18 8
~звер 9 -2 14 -2 16 -3 17 11
~звис 2 2
~звит 5 2 12 -2 14 3 18 3
~звон 15 7 16 -2 18 7
~здал 10 3 18 2
~зду> 8 2 14 6 16 -3 18 4
~зді> 7 -2 8 2 16 6 18 -3
~земл 2 7 7 27 9 -2 10 -2 14 -3 15 -2 16 -2 17 -2 18 -12
~зетк 2 4 10 7 12 -2
~злам 9 2 10 2 13 3 14 6 18 -4
~злив 9 4 13 5 16 -3
~змож 14 3 18 7
~змін 2 5 5 -2 10 -2 14 -5 15 22 17 -2 18 -9
~зміш 9 5
~знаю 7 3 18 2
~знає 1 2 4 -2 7 3 18 3
~знив 14 4 18 5
~знов 5 -2 12 2 14 4 18 5
~знущ 13 2
~зні> 14 3
~зова 0 2 18 -2
~зови 15 2
~зово 1 2 11 3 13 -2 18 3
~зом> 0 2
~зони 3 -9 14 2 17 -3 18 11
~зпек 18 3
~зроб 0 -2 14 -2 18 12
~зрос 18 6
~зумі 6 6 18 2
~зупи 3 3 4 3 12 2 18 -2
~зібр 6 7 14 -2
~зірв 6 2 7 3 8 4 9 -4
~ибир 16 5
~ибра 5 4 6 6 16 -3 18 -2
~ивал 9 3 15 2 18 4
~иваю 5 2 7 2 8 -2 12 -2 14 3 16 -2 18 5
~иває 7 4 9 7 10 8 11 -2 13 2 14 -2 18 -9
~ивем 18 4
~иво> 5 -2 7 -6 9 6 18 3
~ився 9 -2 14 14 16 -2
~игає 7 25 9 -2 14 -4 16 -2 18 -8
~идан 6 -2 16 -2 18 8
~иде> 7 8 14 -2
~идка 5 -2 7 -2 12 3 14 2 17 2 18 3
~идор 1 19 2 -3 9 -3 10 8 14 -2 16 -2 18 -9
~ижде 11 11 18 -6
~ижку 15 2 18 4
~иико 7 2 9 2 18 -2
~иити 5 2 18 2
~ика> 1 -2 7 -2 9 14 11 -2 14 -7 16 2 17 6 18 -5
~икач 10 9 18 -3
~икаю 2 -2 10 7
~икає 8 5 9 -2 10 2 11 5 13 3 14 -4 18 -2
~ики> 3 -5 16 2 18 8
~икии 0 3 9 -2 14 -2 18 6
~иким 5 3
~икон 13 2
~икою 7 2 9 2 18 -2
~ику> 14 -3 16 5
~ила> 14 9 18 -2
~илас 5 2 6 2 9 8 18 -5
~илер 9 -2 11 6
~или> 2 2 3 2 7 -2 9 4 14 -2 16 3 17 -2 18 3
~илив 14 12 18 -5
~илил 6 4 14 -2
~илка 6 -2 13 3 14 5 16 -2 18 2
~ило> 5 3 12 -2 14 3 18 2
~ильн 13 5
~имаг 13 2
~имає 2 -2 6 9 8 6 10 5 12 -5 13 6 14 -2 15 -2 16 -2 18 -4
~ими> 17 2
~имик 10 12 18 -3
~имкн 7 -2 9 4 12 8 14 -2 18 -3
~имо> 5 6 6 2 7 -2 9 2 12 3 18 -5
~иму> 15 5
~ина> 0 3 2 -2 3 3 4 3 9 3 11 -2 12 -2 13 7 14 -4 16 -2 18 -4
~ини> 2 12 5 8 10 -2 11 -2 13 -7 14 -3 16 -2 17 3
~инил 5 5 18 -2
~инка 14 3 18 5
~инку 3 2 7 -2 9 3 11 -2 18 3
~инни 13 2
~иння 16 7 18 -2
~ино> 3 9 10 2 17 -2 18 -6
~инок 7 -2 9 4
~иною 7 7 9 -7
~ину> 3 8 5 14 12 -6 14 2 17 -5 18 -6
~инул 6 2 9 3 18 2
~иньк 15 4
~инят 5 6 7 5 14 -2
~иняю 5 -2 8 -3 9 2 12 2 13 2 18 6
~иняє 4 2 9 -2 14 15 16 -2 18 -9
~ині> 4 2 5 6 6 -2 7 -2 12 4 18 -4
~иону 5 2 12 -2 14 3 18 3
~ипал 4 9 7 -9 14 6 18 -2
~ипар 4 -3 16 2 18 4
~ипає 4 -2 6 6
~ипит 0 5 14 4 18 -3
~ирає 16 2
~ири> 1 2 7 -4 17 2 18 4
~иро> 1 8 3 -2 14 -2 18 2
~иру> 0 13 1 -2 8 11 11 -6 14 -4 18 -6
~ирі> 0 -3 7 3 9 -3 18 8
~иріш 16 4 18 2
~исал 18 4
~исан 15 3 18 4
~исає 2 2
~исит 6 2 9 3
~иск> 9 3
~испе 9 10 11 -2 12 4 18 -3
~истя 1 -4 16 10 18 -3
~ись> 1 2 4 -2 5 2 6 11 7 2 14 -5 16 -2
~исьм 4 3 7 4
~ися> 5 7 6 4 7 -5 9 2 14 -2 16 -4 18 3
~ита> 9 2 14 2 16 -3
~итал 15 2 18 4
~итан 16 2 18 5
~ите> 6 -2 8 -2 9 7 12 4 14 8 16 4 18 -7
~ити> 15 -2 16 -4 18 6
~итин 0 5 4 6 14 -5 18 -3
~итка 6 -3 14 16 16 -3 18 -4
~итку 5 2 12 -2 14 3 18 3
~итов 2 5 10 -2
~иток 2 2 14 2
~ить> 2 4 7 -2 9 2 10 -2 14 2 15 3 17 -2 18 -4
~итьс 5 -2 7 -5 9 4 12 6 13 7 18 -4
~иті> 1 2 10 -2 13 2 15 2 18 3
~ифон 9 6 18 -2
~ихат 0 3 1 9 9 2 16 -4 18 -2
~ихід 10 3 14 -2 15 -2 17 10 18 -2
~ичез 14 3
~ичит 3 4 4 2 5 5 12 -2 18 -2
~ишла 18 5
~ками 14 3 18 4
~кана 9 6 16 -2
~канц 1 2 9 -2 16 -2 18 8
~капа 2 2 9 2
~кара 13 2
~кату 6 3 14 -2
~кач> 10 9 18 -3
~кают 2 -2 9 -2 10 2 14 -9 17 24 18 -4
~кає> 5 4 7 -3 9 8 14 -2 18 -3
~каєт 8 5 9 -2 11 5 13 4 14 -4 18 -2
~квар 0 6 8 8 9 -3 11 -3 14 -5 18 3
~кии> 0 3 9 9 14 -2
~ким> 5 3
~клад 14 -2 15 2 18 6
~кло> 6 7 16 5 18 -4
~ключ 0 -2 8 2 9 7 10 -2 14 6 15 12 16 -2 18 -8
~кна> 4 9 18 -3
~кнен 12 8 18 -3
~книж 15 2 18 4
~кнут 0 -2 8 3 11 6 14 -2 18 4
~кова 4 -3 16 2 18 4
~кови 7 5 9 4 18 -3
~коже 10 2 14 -2 16 2 18 2
~коли 2 3 7 -5 9 5 10 2 13 -2 14 -2 18 6
~коло 0 7 4 -4 9 4 11 -3
~ком> 3 -3 9 2 12 6 14 -2 16 -2 17 4 18 -3
~комп 18 3
~кон> 2 5 4 -2 6 11 9 2 14 -3 15 -2 18 -3
~кона 4 13 6 -9 14 -2 16 5 18 -3
~конн 8 -3 18 5
~конс 7 -2 12 4 14 3 17 4 18 2
~конф 1 -7 13 10
~коні 1 2 6 -3 14 3 18 6
~кори 1 19 2 -3 9 -3 10 8 14 -2 16 -2 18 -9
~коте 11 15 18 -5
~кою> 5 3 7 2 9 2 12 -3 16 4 18 -3
~кран 9 8 18 -2
~крив 5 2 7 3 12 -2 14 3
~крил 6 2 18 4
~крин 15 4
~крип 14 11 17 -3 18 -2
~крит 2 8 7 2 9 -3 15 -6
~крич 3 3 4 2 5 4 9 -2 12 -2 15 -2 17 8 18 -4
~кров 4 6 18 -2
~кріз 18 5
~ктри 10 13 18 -6
~ктро 2 2 10 4 13 2 18 -2
~кухн 6 -2 7 2 14 2 15 2
~кую> 1 5 3 -2 5 -2 10 -2 14 -5 15 -2 17 -2 18 13
~ків> 10 2 15 -2 18 4
~кіль 14 2
~кімн 7 15 8 -3 9 -2 14 3 18 -4
~кіос 14 -5 18 6
~лабк 9 5
~ладн 15 3 18 4
~лама 8 5 13 2 14 2 18 -5
~ламп 10 19 12 -3 14 -2 18 -6
~лан> 1 -11 14 10 18 9
~ланг 7 3 9 -3
~лану 2 6 9 2 14 -2
~лась 9 6 10 3 12 -2 13 3 14 3 16 -2 18 -7
~лася 1 3 13 -2
~лачу 1 2 18 2
~легі 10 3 18 2
~ледь 6 12 11 2 14 -3 18 -5
~лежи 2 7 10 -2 14 3
~лект 9 -2 10 13 13 2 18 -6
~лени 18 2
~ленн 10 4 11 10 18 -4
~лено 13 2 18 5
~лені 12 3 16 -2
~лефо 9 2 14 -2 18 5
~лива 2 3 7 5 9 -6 10 -2 13 4
~ливо 5 -2 7 -7 9 8 18 3
~ливс 14 12 18 -4
~лика 7 -2 9 3 14 -2
~лики 0 3 5 2 9 -2 14 -2 18 5
~лила 6 3
~лими 17 2
~лист 1 -3 6 12 14 -3 16 8 18 -8
~лись 1 2 7 3 17 2 18 3
~лися 5 9 16 -2 18 -2
~лита 6 2 13 2
~лити 0 3 6 12 13 2 14 -7 18 -3
~литк 6 -3 14 17 16 -3 18 -4
~литі 1 3 10 -2 13 2
~личе 4 3 14 3
~лка> 2 5 6 -3 14 7 16 -3
~лки> 6 5 13 2 14 -6 16 10 18 -4
~лкон 4 9 8 -3 14 2 16 3 18 -3
~ллєт 7 -4 9 4
~лові 4 2 6 9 14 -2 18 -3
~лога 1 2 7 5 9 -3 14 5
~логу 16 2
~лодн 9 6 18 -2
~лозі 9 2
~лок> 4 16 7 -2 9 2 14 -2 18 -6
~лонк 0 7 4 -4 9 4 11 -3
~лопн 5 12 7 2 9 -3 14 -2 18 -4
~лося 7 -4 9 -3 11 2 17 3 18 6
~луги 1 2 18 2
~лупи 14 2
~льки 6 4
~льни 7 -2 13 4 18 3
~льно 2 12 8 -2 12 2 13 -6 18 -3
~льт> 6 -2 14 3 18 2
~льта 7 -2 12 4 14 3 17 4 18 2
~люва 5 -3 12 10 14 -4 16 15 18 -10
~люде 9 2 11 -3 13 2 14 -2 18 3
~люди 3 5 6 3 10 -2 12 6 18 -7
~люч> 15 18 18 -9
~лючи 0 -2 9 9 14 8 18 -2
~лять 1 2 7 2 14 4 16 -2 18 -3
~ляют 14 -5 16 9
~ляєм 10 2 14 -2 16 2 18 2
~лєть 7 -4 9 4
~ліза 6 11 9 4 14 -3 15 -2 16 -3 17 4 18 -6
~літн 18 3
~ліфт 5 12 9 -2 11 -2 12 18 14 -3 15 -2 16 -3 17 -2 18 -9
~ліхт 10 8 18 -2
~лічи 18 3
~мабу 14 -2 16 10 18 -3
~мавс 9 4 12 3 14 -4 15 4 18 -2
~мага 13 2
~маид 6 -2 16 -2 18 8
~мала 10 6 12 -2 13 5 14 -4
~мали 5 10 8 10 14 -5 18 -5
~мани 16 2
~матк 6 -2 16 5
~мато 1 2 7 3 18 3
~маши 1 2 2 13 9 -4 13 3 14 -2 15 -2 17 4 18 -5
~має> 1 2 2 -2 6 -2 7 -2 8 3 9 9 10 5 11 5 12 -4 13 3 14 -3 15 -2 16 -3 17 -2 18 -5
~маєт 6 13 14 -2 18 -6
~мене 3 4
~мені 16 -2 18 7
~мерд 12 -2 16 6
~меры 5 5 7 4 9 -2 12 5 14 -2
~мешк 1 2 9 -2 16 -2 18 8
~мива 9 16 18 -7
~миик 7 3 13 2 18 -2
~мика 8 5 9 -3 10 12 11 3 14 -4 18 -4
~мину 6 2 9 3 18 2
~мить 1 2 11 7 17 -3
~мкне 12 8 18 -3
~мкну 0 -2 7 -2 8 3 9 3 11 5 14 -3 18 3
~млі> 2 7 7 27 9 -2 10 -2 14 -3 15 -2 16 -2 17 -2 18 -12
~мнат 7 15 8 -3 9 -2 14 3 18 -4
~мобі 5 -2 14 -3 18 8
~мово 13 2
~мову 4 4 7 5 10 -2
~мовч 14 4 18 3
~мого 3 -3 5 -2 12 6 17 7 18 -3
~могу 4 2 10 3 18 2
~може 4 -3 6 11 12 4 14 -4 16 -2
~можл 5 -2 7 -6 9 6 18 3
~можн 4 -2 8 3 9 8
~можу 5 2 7 2 9 -3 14 2 16 -4 18 10
~можі 3 2 5 3 12 -2 18 5
~мок> 5 2 8 6 14 -3 15 9 18 -4
~мом> 2 3
~монт 6 -2 7 -6 9 2 12 2 14 10 17 8 18 -7
~моро 6 -2 13 4
~морі 7 6 9 -2 16 9 18 -5
~мося 6 6 18 2
~мофо 2 -4 15 12 18 -2
~моя> 14 5 16 -2 18 2
~моє> 13 2 18 7
~мпа> 10 13 12 -3 18 -3
~мпан 18 3
~мпоч 10 13 18 -5
~мяч> 6 -4 18 9
~між> 5 20 9 -2 18 -6
~міни 2 5 9 3 10 2 12 2 14 -2
~мінн 6 6 18 2
~міно 9 2 14 -2 18 3
~міст 5 2 10 -2 12 -2 14 3 18 3
~міся 1 2 7 -4 9 14 10 2 11 -2 14 -3
~міти 9 8
~мітт 1 7 6 -2 9 -2 14 -2 16 16 18 -8
~міхн 14 4 18 3
~мішу 9 5
~над> 6 6 9 8 14 -4 16 2 18 -4
~нада 4 4 10 -2 18 5
~налі 9 5 16 -2 17 5 18 -2
~нам> 0 15 7 -2 8 3 9 3 11 -7 14 -3
~нане 13 2
~напа 3 2 4 3 16 2 18 -2
~напи 15 3 18 4
~нара 7 -4 9 -4 14 4 18 5
~нас> 5 6 7 2 9 5 10 -2 11 3 12 -2 14 -2 16 -2 18 -6
~наті 7 16 9 -2 14 -3 18 -4
~нах> 17 4 18 -3
~нахи 6 4 14 -2
~нашо 10 2 18 3
~наю> 7 3 18 2
~нає> 1 2 4 -2 7 3 18 3
~неді 7 -2 9 3 12 3
~неза 14 -5 18 6
~нем> 7 2
~нема 1 3 7 -2 9 11 10 2 11 7 14 -3 15 -2 16 -2 18 -6
~немо 5 -2 7 -6 9 5 11 11
~нена 5 2
~ненн 6 2 18 4
~нень 6 3 18 4
~нені 16 11 18 -5
~неод 1 2 11 2 18 2
~непр 0 5 9 5 11 -2 16 4 18 -3
~нет> 2 -3 4 -2 5 -2 7 2 9 5 10 7 12 4 14 -2 16 -2 18 -4
~нив> 18 4
~нивс 14 4 18 5
~нижк 15 2 18 4
~нии> 9 2 10 -2 12 3 14 3 15 8 16 2 18 -8
~ник> 2 -2 7 -2 9 -2 10 2 13 5 14 -2 15 11 18 -5
~ника 14 -2 16 12 18 -2
~нити 2 4 9 2 14 -2 15 -2 16 -3 18 5
~нить 10 3 15 8 18 -3
~них> 15 2
~нка> 4 3 7 -2 9 4 11 -2 18 -2
~нкам 14 3 18 5
~нки> 0 7 3 3 4 -4
~нку> 7 -3 9 3 10 -2 11 -2 17 8
~нних 13 2
~нно> 14 -5 18 6
~нну> 14 -4 18 6
~ння> 6 2 7 -2 9 3 11 3 14 -3
~нні> 7 -4 9 6 14 12 16 -3 18 -3
~нніи 5 2 9 2 10 2 14 6 18 -5
~нови 6 -2 7 -2 14 5 18 5
~новл 15 2
~новн 18 6
~ново 9 2 14 -2 18 3
~нову 5 -2 9 2 11 -2 12 2 14 4 18 4
~ного 6 -2 14 10 18 -5
~нок> 0 -2 7 -2 9 10 15 4 18 -2
~ному 6 8 14 7 18 -6
~нора 1 2 11 2 18 2
~ночі 14 -4 15 -2 17 22 18 -6
~ною> 4 2 7 5 9 -7 16 2
~ноі> 1 2 2 15 13 -7
~нсул 4 -2 7 -2 12 3 14 2 17 3 18 3
~нтан 7 29 9 -2 14 -3 15 -2 16 -2 18 -11
~нту> 7 -6 9 5 14 2 16 3 18 -2
~нувс 14 4 18 3
~нуит 9 2 14 -2 18 5
~нула 9 20 16 -2 18 -8
~нуле 6 3 18 4
~нули 5 13 7 -2 9 3 14 -4 18 -4
~нуло 1 2 9 4 12 3 18 -4
~нуть 0 -3 11 7 18 4
~нуща 13 2
~нує> 2 6 9 2 14 -2
~нфор 1 -7 13 10
~нці> 1 2 14 2 18 4
~нців 14 -2 18 8
~нчик 6 -2 16 -2 18 8
~ншог 1 4 14 -2 16 -2 18 5
~нька 6 2 9 -2 14 3 18 3
~ньки 9 9 14 -3 15 4 18 -5
~нять 5 6 7 5 14 -2
~няют 5 -2 8 -3 9 2 12 2 13 2 18 6
~няєт 4 2 9 -2 14 16 18 -8
~ніи> 7 7 12 2 14 12 16 -2 18 -10
~ніта 7 4 9 10 18 -6
~ніть 5 8 9 -2 12 -4 14 -4 15 24 16 -2 18 -8
~ніх> 18 3
~ніхт 11 5 14 -2 18 3
~нічи 1 10 8 4 16 -5 18 -2
~нічо 13 2 18 6
~ніше 15 3 18 4
~нія> 18 3
~обак 5 2 17 13 18 -5
~обал 9 -3 11 3 17 3 18 2
~обив 3 -14 14 2 17 -5 18 18
~обил 3 8 17 -2
~обле 9 -2 14 9
~облу 14 2
~обот 18 4
~обра 1 2 4 -2 7 3 17 2 18 3
~обри 10 2
~обро 1 2 7 2 18 7
~обры 5 6 7 5 14 -2
~обус 14 4 18 5
~обіл 18 7
~обіц 14 2 16 -2 18 3
~ова> 14 3
~оваг 1 2 14 3
~ован 4 -3 16 2 18 3
~овго 6 3 18 5
~овер 1 6 5 10 6 3 9 -2 11 -2 12 8 14 -2 15 2 16 -4 17 -2 18 -11
~овии 14 2 18 2
~овил 9 3 14 -3 18 4
~овин 7 4 9 3 14 -2 18 4
~овит 14 9 18 -4
~овка 13 6
~овля 15 2
~овне 16 11 18 -5
~овні 18 6
~ово> 9 2 14 -2 18 4
~овод 1 7 16 6 18 -3
~овоі 13 2 14 -3 15 6
~овпч 16 2
~овто 0 4 12 2
~ову> 2 2 4 2 5 -2 6 8 7 2 10 -4 11 -2 12 2 15 -2 16 -2
~овча 14 4 18 3
~ові> 6 12 14 -2 18 -2
~овід 4 2 7 4 14 -2 16 -2 18 3
~овік 3 2 4 2
~овір 14 3
~ога> 7 4 9 -3 14 4 18 4
~оган 0 14 4 2 7 -2 9 5 11 -7 13 6 18 -8
~ого> 3 -2 5 -3 6 -2 12 4 14 2 18 7
~огов 14 3 16 2
~огол 9 3
~огор 6 -2 14 10
~огро 3 3 18 7
~огу> 4 2 10 2 16 2 18 2
~ода> 2 2 7 10 9 8 14 -2 18 -9
~одам 5 -4 7 4 9 -3 12 6
~одах 16 13 18 -3
~одаю 9 -2 16 2 18 8
~оди> 2 -2 9 12 10 -2 11 5 18 -4
~одил 13 9 18 -2
~один 5 22 10 -2 12 -6 14 -2 18 -5
~одит 2 11 5 -3 7 -5 9 7 10 3 11 -3 12 3 13 -5 14 -2 16 5 18 -5
~одно 11 3
~одні 11 2
~одо> 9 2
~одоб 9 -2 11 3 17 3 18 2
~одом 6 4
~одра 5 3
~оду> 2 -2 7 -6 8 -2 9 10 10 2 11 -2 14 3 18 2
~одъе 9 -3 10 3 14 9 16 9 18 -8
~одят 5 -4 6 4 9 2 12 10 14 6 16 -3 18 -7
~оді> 1 9 7 2 9 -3 16 -3
~одів 6 4 14 -2 16 -4 18 10
~оект 5 2 12 -2 14 3 18 3
~оже> 4 -3 6 11 12 4 14 -4
~ожеж 1 -3 14 2 16 4 18 7
~ожен 10 2 14 -2 16 2 18 2
~ожив 18 7
~ожли 5 -2 7 -6 9 6 18 3
~ожна 4 -2 8 3 12 2 18 3
~ожу> 9 -3 14 6 18 3
~ожіт 3 2 5 3 12 -2 18 5
~озби 6 -2 8 -2 16 4
~озви 5 2 12 -2 14 3 18 3
~озет 2 4 10 7 12 -2
~озум 6 6 18 2
~озі> 6 -2 14 17 18 -8
~озіб 6 7 14 -2
~озір 14 3 16 2
~оиле 9 -2 11 6
~оказ 11 3 18 3
~окар 13 2
~окла 15 3 18 4
~оку> 1 2 18 4
~оків 18 5
~оли> 2 3 7 -5 9 5 10 2 13 -2 14 -2 18 6
~олов 4 2 6 9 14 -2 18 -2
~олог 1 2 7 3 18 3
~олод 9 6 13 6 18 -3
~олон 0 7 4 -4 9 4 11 -3
~ома> 14 -4 15 10 16 -2 18 5
~омат 1 2 4 -2 7 3 10 2 13 -2 18 3
~омит 7 -3 9 7
~омоб 5 -2 6 2 14 -2 18 5
~омог 4 2 5 -2 9 8 12 3 14 -2
~омож 3 2 5 3 12 -2 18 5
~омоф 2 -4 15 12 18 -2
~омпа 18 3
~ому> 5 -3 6 8 11 -2 12 3 15 -2 16 -2
~оміс 1 2 14 -2 18 8
~оміт 5 2 18 5
~она> 3 3 4 18 6 -9 14 -2 16 5 17 -3 18 -5
~онан 13 2
~они> 3 -9 14 2 17 -3 18 11
~онив 18 4
~онит 15 7 16 -2
~онка 9 5 11 -2
~онно 14 -5 18 6
~онну 14 -5 18 6
~онні 14 14 16 -2 18 -3
~онсу 7 -2 12 4 14 3 17 4 18 2
~онта 7 27 9 -3 10 -2 14 7 15 -2 16 -2 17 -2 18 -14
~онту 7 -5 9 4 12 3 14 2 16 3 18 -2
~ону> 6 -4 12 -2 14 8 16 2 18 2
~онуи 9 2 14 -2 18 5
~онфо 1 -7 13 10
~оньк 6 2 16 2 18 3
~оні> 6 -4 14 2 16 2 18 5
~опал 11 11 14 -2 16 8 18 -6
~опер 11 5 18 -2
~опла 9 2 18 2
~опле 18 3
~опну 5 12 7 2 9 -3 14 -2 18 -4
~опом 12 -2 14 -2 17 -2 18 7
~ора> 17 5 18 -2
~ораз 1 2 9 3
~орва 7 10 9 -2 14 -5
~ори> 14 -2 15 2 18 7
~орив 7 -9 9 9 11 -3 14 11 18 -3
~орид 1 19 2 -3 9 -3 10 8 14 -2 16 -2 18 -9
~орит 1 4 12 4 13 4 18 -3
~орищ 1 8 10 -6
~орка 1 -7 2 7 13 4 14 -2 16 10 18 -3
~орож 6 -2 12 2 14 17 16 -2 18 -5
~ороз 6 -4 13 3 14 17 18 -8
~орят 9 9 10 2 18 -5
~орі> 1 11 2 -3 4 -2 6 -2 7 12 9 -5 10 7 11 -2 12 -2 13 -2 14 5 15 8 17 -3 18 -20
~орід 16 10 18 -4
~оріл 1 4 10 9 13 -2 18 -4
~осві 10 6
~осен 6 2 16 2 18 3
~осил 14 5 16 -2 18 2
~осим 6 3 7 -2 9 2 12 2 14 6 16 -2 18 -3
~осип 14 -2 15 9 16 16 18 -13
~оск> 14 -5 18 6
~ослу 1 2 18 2
~оста 7 -2 9 7 14 -2 16 -2 18 4
~осто 14 4 15 8 16 -2
~ості 10 3 12 2
~ось> 1 11 3 -3 6 4 9 -2 10 -4 14 -3 15 -2 16 4
~ося> 6 4 7 -4 11 3 14 -2 17 2 18 7
~осі> 1 -2 16 2 18 5
~отве 1 2 4 -2 7 3 17 2 18 3
~отел 11 15 18 -5
~оти> 2 2
~ото> 9 -2 16 2 18 8
~отоп 7 4
~отрі 4 3 7 -2 12 3 14 2 16 -2 17 3 18 2
~оту> 5 2 18 5
~отуа 14 11 16 -3
~отік 7 4 9 5 14 -2 18 -2
~отім 14 4 18 3
~офар 14 19 18 -8
~офон 2 -4 15 12 18 -2
~охи> 15 8 18 -3
~охил 14 12 18 -5
~оча> 13 2 18 3
~очит 15 2 18 3
~очка 10 8 12 2 18 -4
~очки 10 6 18 -2
~очу> 14 3 16 2
~очі> 1 19 9 -2 10 -2 14 -5 15 -2 16 -3 17 19 18 -12
~ошу> 5 2 6 2 11 -2 14 -4 15 -2 18 10
~ояк> 7 2 11 4
~оясн 6 2 9 3 14 -3 18 3
~оять 8 2 10 2
~оіде 16 2
~оіть 5 10 7 -5 9 6 18 -6
~паву 16 7 18 -2
~пада 6 9 10 6 12 4 14 -3 16 -3 18 -4
~паде 6 9 18 -3
~пала 1 3 4 8 6 -2 16 -2 18 -2
~пале 9 -2 11 11 12 2 14 6 16 -2 18 -7
~пали 3 2 7 -9 14 11
~палю 11 6 13 2 18 -2
~пані 18 3
~парк 4 -3 7 12 9 -2
~пах> 9 3 14 -2 16 12 18 -5
~пахн 0 2
~пає> 2 2 9 2
~пеки 18 3
~пере 2 2 7 2 9 -4 10 5
~пери 14 12 18 -7
~петч 9 10 11 -2 12 4 18 -3
~пила 14 2
~пиня 4 3 12 2
~писа 14 -2 15 2 16 -2 18 7
~пись 4 3 7 4
~пита 16 2 18 3
~пить 0 5 14 4 18 -3
~пла> 11 3
~план 1 -10 2 5 14 7 15 -2 18 8
~плач 1 2 14 -2 18 3
~плен 18 3
~плит 0 2 10 -2 13 3 14 10 16 -2 18 -3
~плят 7 3 14 7 17 -3 18 -2
~пнул 5 13 14 -2 18 -4
~поби 3 -6 14 2 17 -6 18 13
~пова 1 2 14 3
~пове 1 6 5 10 6 3 9 -2 11 -2 12 8 14 -2 15 2 16 -4 17 -2 18 -11
~повн 7 4 9 -4 16 9 18 -3
~пові 4 3 7 4 14 -2 16 -2 18 2
~пога 0 14 4 2 7 -2 9 5 11 -7 13 6 18 -8
~погр 3 11 17 -2
~подо 9 -3 11 3 17 3 18 2
~подъ 9 -3 10 3 14 9 16 9 18 -8
~поді 6 6 18 2
~поже 1 -3 14 2 16 4 18 7
~пока 11 2 18 4
~пола 5 -4 12 6
~помо 9 7 12 -2 14 -2 17 -2 18 3
~помі 5 2 18 5
~попе 11 5 18 -2
~поси 14 3 16 13 18 -4
~посл 1 2 18 2
~пост 9 7 10 2 14 -3 18 -2
~потр 4 2 7 -2 12 3 14 2 16 -2 17 3
~поті 14 4 18 3
~пофа 14 19 18 -8
~похи 14 12 18 -5
~почк 10 13 18 -5
~пояс 6 2 9 3 14 -3 18 3
~прав 7 11 14 -2 18 -3
~прал 2 18 9 -4 13 2 18 -6
~прац 10 6 12 3 14 -2 18 -3
~пред 9 9 10 -2 12 -2 14 2
~приб 6 4 16 8 18 -4
~прин 5 6 7 5 14 -2
~прип 4 -3 16 2 18 4
~про> 7 -4 9 8 18 3
~пров 1 7 2 -2 6 2 16 5 18 -3
~прое 5 2 12 -2 14 3 18 3
~прож 18 7
~прор 9 3 11 -3 14 8 18 -3
~прос 6 2 9 2 12 2 14 6 15 6 16 -2 18 -6
~прот 7 4 9 5 14 -2 18 -2
~проч 15 2 18 4
~прош 5 2 6 2 11 -2 14 -4 15 -2 18 10
~проі 4 -3 5 -2 12 7 18 3
~пуст 1 -2 5 3 12 -2 18 4
~пчик 4 14 6 -10 16 2 18 -2
~пято 12 3 16 -2 18 6
~пів> 5 13 18 -7
~під> 6 2 7 29 9 -6 12 -2 14 -3 15 -2 16 -2 18 -10
~підв 2 -2 9 2 14 5 16 3 18 2
~підл 7 2 14 5 18 -2
~підп 10 -2 13 4 18 4
~підт 9 2
~піді 7 -2 8 6 14 2 16 3
~пізн 14 4 18 5
~післ 1 -2 6 -2 7 -8 9 3 14 8 15 6
~пішо 1 6 13 -3
~раді 11 2
~разд 1 8 3 -2 14 -2 18 2
~разо 1 2 11 2 18 2
~разу 5 3 9 3
~раио 5 2 12 -2 14 3 18 3
~рако 7 5 9 4 18 -3
~ралк 2 8 18 -2
~раль 1 2 2 14 9 -4 13 4 18 -5
~ран> 7 3 9 5 18 -2
~рана 7 -3 9 5
~ранк 3 -3 14 -2 17 17 18 -4
~ранн 13 2
~ранц 18 4
~рати 5 2 6 9 7 7 14 -3 16 -3 18 -3
~раху 0 -2 7 -4 9 -4 14 3 18 9
~рацю 10 6 12 3 14 -2 18 -3
~рашн 10 4
~раща 1 2 4 -2 7 3 17 2 18 3
~рає> 16 2 17 5 18 -4
~рба> 14 2
~рвал 7 12 9 -5 14 -4
~рван 8 5 14 -4
~рват 14 3 16 2
~рдит 12 -2 16 6
~реба 10 3 14 17 16 -9 18 -3
~рева 14 -2 16 -4 18 9
~рево 5 3 6 3 14 8 16 -9
~реві 18 2
~рего 10 9 18 -4
~редз 16 -2 18 9
~реди 5 5 11 6 12 3 14 -2 18 -5
~редн 13 2
~редс 5 2 12 -2 14 3 18 3
~реду 9 9 14 3
~рез> 4 -3 5 -3 9 8 11 -3 14 -2 18 4
~реи> 14 2
~рекр 7 4 9 -4
~ремо 6 -2 7 -6 9 2 12 2 14 10 17 8 18 -7
~репо 9 -2 16 10 18 -5
~реть 10 2
~реті 9 2 14 2 18 3
~рея> 11 6 17 -3
~реі> 11 3
~ржав 7 -9 9 11
~риби 16 5
~рибр 6 7 16 -3
~рива 7 2 12 -2 14 2 15 3 18 2
~ридо 1 19 2 -3 9 -3 10 8 14 -2 16 -2 18 -9
~рии> 10 2
~рила 14 12 18 -7
~рили 6 2 18 4
~рима 6 10 8 6 10 -2 14 -6 15 -2 16 -2 17 9 18 -4
~ринк 18 3
~ринь 15 4
~риня 5 6 7 5 14 -2
~рипа 4 -3 16 2 18 4
~рипи 14 6 18 -2
~рити 7 3 9 -2
~рить 1 4 2 5 10 -3 13 5 15 -5
~ричи 3 4 4 2 5 5 12 -2 18 -2
~рка> 1 -5 9 -2 10 -2 13 10 14 9 15 -2 16 6 18 -6
~рков 4 -3 16 2 18 4
~рмін 9 2 14 -2 18 3
~рнен 6 2 18 4
~роби 0 -2 18 9
~робл 13 2 18 6
~робо 18 4
~рово 1 7 16 6 18 -4
~рові 18 4
~рого 1 2 7 2 18 6
~роек 5 2 12 -2 14 3 18 3
~рожи 18 7
~рожу 3 2 14 5 18 4
~розб 6 -2 8 -2 16 4
~розв 5 2 12 -2 14 3 18 3
~розе 2 4 10 7 12 -2
~розу 6 6 18 2
~розі 6 2 10 -2 14 11 18 -3
~рокі 18 5
~ром> 10 4 14 9 16 -3 18 -4
~рорв 7 10 9 -2 14 -5
~роси 6 3 7 -2 9 2 12 2 14 6 16 -2 18 -3
~рост 14 -2 15 14 16 -2 18 -3
~роти 2 2
~роту 14 11 16 -3
~роті 7 4 9 5 14 -2 18 -2
~рохи 15 8 18 -3
~рочи 15 2 18 3
~рошу 5 2 6 2 11 -2 14 -4 15 -2 18 10
~роід 16 2
~рсі> 1 9 6 5 14 -2 16 -5
~ртал 1 2 11 2 18 2
~ртаю 16 -2 18 7
~ртир 0 6 8 8 9 -3 11 -3 14 -5 18 3
~руба 9 3
~руби 0 2 7 -4 9 7 14 8 18 -6
~руги 14 3 18 4
~руль 6 4
~руме 7 2
~румо 2 3
~рхам 5 18 18 -9
~рху> 5 -2 7 3 12 4 16 -2 17 16 18 -11
~рыи> 5 6 7 5 14 -2
~ряд> 2 6 9 2 14 -2
~рять 10 2 17 9 18 -4
~рях> 8 2 14 -4 15 25 18 -11
~ряча 11 3
~рячо 9 8 11 8 18 -6
~рібн 4 3 7 -2 12 3 14 2 16 -2 17 3 18 2
~рід> 16 10 18 -4
~різа 14 6 18 -2
~різь 18 5
~ріин 6 -5 7 2 9 2 14 8 16 -2
~ріла 1 2 10 10 13 -2 18 -4
~рісн 9 20 10 -2 12 2 16 -2 18 -9
~ріше 16 4 18 2
~ріщи 2 -11 6 3 14 2 15 11
~ріє> 1 8 7 -2 9 -3 13 4 14 17 16 -6 18 -9
~саду 6 2
~саит 15 3 18 4
~сала 18 4
~саме 5 -2 6 3 14 -3 15 2 16 -2 18 10
~само 1 2 3 -3 17 6 18 3
~сано 15 3 18 4
~сає> 2 2
~свят 8 3 12 2 14 -2 18 4
~світ 1 3 9 -2 10 15 12 3 14 -2 16 -2 18 -7
~сени 6 2 16 2 18 3
~сере 5 5 12 3 14 2
~серц 4 3
~силк 14 5 16 -2 18 2
~силь 4 2
~сим> 14 12 18 -5
~симо 5 7 6 3 7 -2 9 3 12 2 16 -2 18 -5
~сипа 4 -2 6 4 7 -9 14 11 18 -2
~сить 6 2 9 3
~сифо 9 6 18 -2
~ска> 14 10
~скло 6 7 16 5 18 -4
~скри 2 6 14 9 15 -3 17 -3 18 -3
~скрі 18 5
~слаб 9 5
~слуг 1 2 18 2
~сля> 1 -2 6 -2 7 -8 9 3 14 8 15 6
~смер 12 -2 16 6
~смор 16 11 18 -3
~сміт 1 8 6 -2 9 5 14 -2 16 13 18 -10
~сміх 14 4 18 3
~снен 6 3 18 4
~сном 6 12 9 -2 14 10 18 -10
~снул 9 20 10 -2 12 2 16 -2 18 -9
~соба 5 2 17 13 18 -5
~спал 1 2
~спет 9 10 11 -2 12 4 18 -3
~спла 1 2 18 2
~спод 6 5 11 2 14 -2 17 2 18 4
~спра 7 11 14 -2 18 -3
~став 5 2 12 -2 14 3 18 3
~стан 6 -4 14 9 15 2
~стаю 18 6
~стел 2 -2 7 11 10 -2 14 12 16 2 18 -10
~сти> 12 2 16 2 18 2
~стиг 7 25 9 -2 14 -4 16 -2 18 -8
~стин 6 -3 14 4 18 3
~сто> 2 -2 5 2 10 3 12 -2 14 2 18 3
~стов 16 2
~стом 1 3 4 -2 7 3 18 3
~стоя 7 4 11 2 14 8 18 -5
~стоі 5 6 7 -4 9 5 14 -3 15 8 16 -2
~стра 10 4
~стру 2 2
~стря 5 9 18 -4
~стці 1 -2 5 -2 12 -2 18 6
~сть> 1 24 10 -3 14 -2 16 -2 18 -8
~стя> 1 -4 16 11 18 -3
~стіи 10 3 12 2
~стіл 0 3 18 4
~стін 6 7 9 -2 10 -2 14 9 16 7 18 -10
~суль 4 -2 7 -2 12 3 14 2 17 3 18 3
~сусі 1 3 14 2 16 2 17 5
~сухе 1 -4 16 8 18 -3
~сфал 6 -2 14 7
~сход 5 -2 7 -2 9 3 12 2 16 10 18 -3
~сьмо 4 3 7 4
~сьог 16 -2 18 6
~сьом 5 -2 9 5 11 -2 12 6 18 -2
~сять 18 3
~сяць 7 -3 9 13 10 3 11 -3 18 -3
~сяця 1 2 7 -2 9 4 14 -3
~сів> 14 2
~сід> 3 -8 14 2 18 9
~сіди 9 -2 16 8 17 9 18 -4
~сідк 1 2 3 7 14 4 16 -3 17 -2 18 -3
~сіді 1 4 17 3 18 -4
~тави 5 2 12 -2 14 3 18 3
~так> 6 6 7 -6 10 4 14 5 15 -2 16 -2 17 -2 18 3
~тала 15 2 18 4
~тали 1 2 11 2 18 2
~там> 10 2 14 -2 16 2 18 2
~тан> 7 29 9 -2 14 -3 15 -2 16 -2 18 -10
~танн 16 2 18 3
~тано 14 4 15 2
~таре 1 -2 11 7 15 3 17 -2
~таці 7 -2 12 4 14 3 17 4 18 2
~таю> 8 3 12 2 14 -2 18 4
~таюс 16 -2 18 7
~тают 14 -2 15 15 16 -2
~твет 1 2 4 -2 7 3 17 2 18 3
~теж> 16 8
~тел> 11 15 18 -5
~теле 9 2 14 -2 18 5
~теля 2 -3 6 3 14 20 16 -2 18 -8
~телі 6 -2 7 14 16 3 18 -5
~тепл 11 3
~терм 9 2 11 3 14 -2 18 2
~тече 7 4 9 3 13 3 18 -3
~тига 7 25 9 -2 14 -4 16 -2 18 -8
~тижд 11 11 18 -6
~тии> 12 8 18 -2
~тила 9 8
~тина 0 5 4 5 14 -5
~тинн 16 7 18 -2
~тину 3 2 14 4
~тири 1 2 7 -4 17 2 18 4
~тиру 0 13 1 -2 8 11 11 -6 14 -4 18 -6
~тирі 0 -3 7 3 9 -3 18 8
~тиск 9 3
~тися 6 5 7 -6 9 4 14 -2 16 -4 18 6
~тить 5 -2 12 8 13 8 18 -5
~тка> 6 -3 10 6 12 -2 14 13 16 -3 18 -5
~тки> 1 -2 2 2 6 -2 16 5
~тку> 9 -2 10 -2 12 -2 14 11
~тла> 0 15 1 5 10 2 11 -7 18 -6
~тлен 10 6
~тло> 5 3 10 5 12 -2 18 -2
~тніх 18 3
~тобу 14 4 18 5
~товп 16 2
~ток> 2 2
~толо 1 2 4 -2 7 3 18 3
~том> 8 3 12 2 14 -2 18 4
~тома 1 2 4 -2 7 3 10 2 13 -2 18 3
~томо 5 -2 6 2 14 -2 18 5
~тому 6 6 12 4 14 -2 16 -2 18 3
~тонн 14 4 16 -2 18 3
~тону 16 4
~топл 7 2 18 2
~тось 3 -4 16 -3 18 14
~тояк 7 5 11 3
~тоі> 0 2 14 -4 15 9 16 -2 18 4
~тоіт 5 10 7 -5 9 6 18 -6
~тра> 16 -2 18 7
~трав 9 2 16 6
~траш 10 4
~треб 10 3 14 17 16 -9 18 -3
~трет 14 2 18 3
~три> 2 3 10 -2 15 2 18 4
~трив 15 2 18 5
~трик 10 13 18 -6
~трим 6 10 8 7 14 -2 16 -2 18 -3
~трот 14 11 16 -3
~трох 15 7 18 -3
~труб 7 -3 9 10 14 7 18 -6
~трум 2 2
~тряг 5 9 18 -4
~тріб 4 3 7 -2 12 3 14 2 16 -2 17 3 18 2
~тріс 9 19 10 -2 12 2 16 -2 18 -9
~тріщ 2 -11 6 3 14 2 15 11
~тся> 9 -2 14 10 16 10 18 -7
~ття> 6 -2 7 -4 16 19 18 -3
~ттєп 1 10 16 -3 18 -2
~туар 14 11 16 -3
~тука 5 5 6 2 12 -2 14 -3 17 9 18 -3
~турк 6 3 14 -2
~тут> 5 3 6 -2 12 -2 16 -4 18 9
~тці> 1 -2 5 -2 12 -2 18 6
~тчер 9 10 11 -2 12 4 18 -3
~тчик 1 -3 15 4 18 2
~тькі 10 4 16 2
~тьом 10 2
~ться 2 5 4 2 5 -2 6 3 10 -2 14 2 15 4 16 -3 18 -9
~тягн 1 -2 5 10 12 -4 13 7 16 2 18 -5
~тям> 11 2 17 3 18 2
~тєпр 1 10 16 -3 18 -2
~тіи> 9 3
~тіин 10 3 12 2
~тіка 4 2 7 -2 9 7 18 -2
~тіл> 0 4 18 4
~тім> 14 5 18 6
~тіна 6 11 9 -2 14 13 16 -2 18 -8
~тіни 12 2 14 -3 16 13 18 -5
~уарі 6 -2 14 3
~уба> 9 3
~уби> 0 2 7 -4 9 7 14 8 16 -2 18 -6
~увал 3 6 7 -4 9 -4 14 3 17 -2
~уват 14 6 16 -4 18 5
~увач 9 5
~уває 7 2
~увся 14 4 18 3
~уги> 1 2 18 2
~угим 14 3 18 5
~уде> 1 -3 10 3 13 2 16 5 18 -2
~удин 7 -3 9 4 11 -2 18 3
~уду> 9 -2 14 -3 15 9 18 5
~удь> 18 6
~уже> 5 6 7 -2 11 3 12 -3 14 -2 15 -2 17 3 18 2
~уите 14 10 18 -2
~укат 6 3 14 -2
~ула> 8 -2 9 18 10 -2 14 -2 15 2 16 -2 18 -4
~уле> 6 3 18 4
~улис 5 13 14 -2 18 -4
~уло> 1 4 12 3
~ульк 6 4
~ульт 4 -2 7 -2 12 3 14 2 17 3 18 3
~уляє 10 2 14 9 16 -6
~умен 7 2
~умом 2 3
~умін 6 6 18 2
~уніт 7 4 9 10 18 -6
~упил 14 2
~упин 3 3 4 3 12 2 18 -2
~уран 18 4
~урка 6 3 14 -2
~урул 6 4
~уряд 2 6 9 2 14 -2
~усер 5 11 14 -2 18 -3
~усмі 14 4 18 3
~устц 1 -2 5 -2 12 -2 18 6
~уся> 12 5 18 -2
~усід 1 3 14 2 16 2 17 5
~ути> 8 3
~утин 16 7 18 -2
~уть> 0 7 7 -4 9 22 10 -2 11 -5 14 -4 15 -2 16 2 17 -2 18 -4
~ухе> 1 -4 16 8 18 -3
~ухні 6 -2 7 2 14 2 15 2
~ущан 13 2
~ують 8 2 14 -2 18 9
~уємо 1 2 7 13 14 -3 18 -3
~фаль 6 -2 14 7
~фарб 14 19 18 -7
~фаса 6 2
~фки> 1 3 13 -2
~фон> 2 -4 9 4 15 11 18 -3
~фонт 7 29 9 -2 14 -3 15 -2 16 -2 18 -11
~фону 9 2 14 -2 18 5
~форк 1 -7 13 10
~фото 9 -2 16 2 18 8
~фта> 4 2 5 25 10 5 12 -12 14 -3 16 -3 17 -2 18 -6
~фті> 5 7 10 -2 12 5 18 -2
~хами 5 18 18 -9
~хати 0 3 1 8 4 -4 9 2 16 -4 18 3
~хвор 11 2
~хили 6 3 14 10 18 -4
~хлоп 4 14 5 12 6 -10 14 -2 18 -5
~хне> 0 3 9 3 16 -2
~хнув 1 2 14 3 18 3
~хнул 1 4 18 -2
~хні> 6 -2 7 2 14 2 15 2
~ховк 13 6
~хода 5 -3 7 2 9 -3 12 3 16 11 18 -3
~ходи 5 -3 7 -5 9 9 10 4 11 -3 12 6 18 -3
~ходо 6 4
~ходу 8 -2 10 2 14 5 15 2 18 3
~ходя 6 5 12 6 14 7 18 -7
~ході 6 5 16 -4 18 6
~холо 9 6 13 6 18 -3
~хоча 13 2 18 3
~хочу 14 3 16 2
~хтар 10 8 18 -2
~хто> 1 2 7 3 9 -2 10 -2 11 3 14 -2 18 5
~хтос 3 -4 16 -3 18 14
~хува 7 -4 9 -4 14 4 18 5
~хідн 8 4 9 -2 14 3 17 7 18 -3
~цегл 14 -2 16 5
~цює> 9 2 10 6 12 3 14 -2 18 -3
~цяли 14 3 16 -2 18 3
~ців> 14 -2 18 8
~ціни 18 6
~ція> 5 -2 12 3 14 2 15 -2 16 -2 17 8
~ціі> 1 -10 18 15
~чав> 14 4 18 3
~част 6 -3 9 -2 10 3 12 5 14 4 16 -2
~чать 17 8 18 -3
~чезн 14 3
~чер> 9 3 12 6 18 -3
~чере 4 -3 5 -3 9 8 11 -3 14 -2 18 4
~черу 18 4
~чик> 1 -3 4 14 6 -12 14 4 15 3
~чики 16 2
~чили 0 -2 9 9 11 -2 14 -2 16 6 17 -2 18 3
~чиль 18 3
~чим> 1 10 8 4 16 -5 18 -2
~чиня 5 -2 8 -3 14 12 17 -2
~чита 15 2 18 4
~чить 3 3 4 2 5 4 7 -5 9 3 12 -2 14 8 15 -2 18 -5
~чка> 10 7 13 4 18 -4
~чки> 10 6 18 -2
~чні> 10 3 18 2
~чого 13 2 18 5
~чок> 9 4 14 -2 18 7
~чоло 3 2 4 2
~чому 0 2 6 4 14 -2 18 4
~чора 17 5 18 -2
~чорн 1 3
~чути 1 2
~чуєм 1 2 18 2
~чір> 14 -2 18 5
~шано 18 6
~шафк 1 3 13 -2
~швид 5 -2 7 -2 12 3 14 2 17 2 18 3
~шене 16 4 18 2
~шини 1 2 2 16 13 -8 15 -2 17 5 18 -4
~шипи 0 6
~шкан 1 2 9 -2 16 -2 18 8
~школ 6 2 16 2 18 3
~шла> 18 4
~шлан 7 3 9 -3
~шмат 16 5
~шно> 10 4 18 -2
~шов> 1 5 10 7 13 -3 18 2
~шого 1 4 16 -2 18 5
~шому 5 -5 12 4 18 3
~шост 5 4 14 -4 15 9 16 -2
~штук 6 3 14 -2
~шува 9 5
~щали 1 2 4 -2 7 3 17 2 18 3
~щанн 13 2
~щиро 1 8 3 -2 14 -2 18 2
~щито 2 6 10 -2
~щить 1 -2 2 -11 6 3 15 15
~щодо 9 2
~щомі 1 2 18 2
~щось 1 16 10 -5 14 -2 16 9 18 -9
~ъезд 9 -3 10 3 14 9 16 9 18 -8
~ька> 6 2 14 2 18 2
~ьки> 6 3 14 -4 15 4
~ько> 9 10 14 -3 16 18 18 -12
~ьків 10 4 16 2
~ьмов 4 3 7 4
~ьнии 9 2 18 4
~ьник 7 -2 13 6
~ьно> 4 2 8 -2 14 3
~ьног 12 2
~ьноі 1 2 2 17 13 -8 18 -4
~ього 16 -2 18 6
~ьому 9 5 11 -2
~ься> 2 5 4 2 5 -2 6 3 10 -2 14 2 15 4 16 -3 18 -9
~ьтац 7 -2 12 4 14 3 17 4 18 2
~ювал 14 -4 16 17 18 -5
~юдеи 9 2 11 -3 13 2 14 -2 18 3
~юди> 6 4 10 -2 12 8 14 2 18 -4
~юдин 3 7 4 2 18 -4
~юся> 16 -2 18 7
~ють> 0 -2 2 -2 5 -2 7 2 9 -3 12 -2 13 -2 15 -3 16 6 17 21 18 -9
~ютьс 8 -2 14 3 15 8 16 -2 17 -2 18 2
~ючил 0 -2 9 12 14 -2 18 2
~ючит 14 11 18 -5
~юєть 9 -2 11 5 12 2
~яву> 18 4
~якую 1 5 3 -2 5 -2 10 -2 14 -5 15 -2 17 -2 18 13
~яли> 14 2 16 -2 18 9
~ями> 6 -2 14 4
~ясне 6 3 18 4
~ятом 5 -2 6 5 8 2 9 -2 10 -2 12 4 14 -3 15 -2 16 -2 18 5
~ять> 7 2 9 2 12 2 14 3 16 4 18 -6
~ятьс 9 2 16 -2 17 10 18 -4
~яць> 7 -3 9 13 10 3 11 -3 18 -3
~яця> 1 2 7 -2 9 4 14 -3
~яча> 11 3
~ячні 10 3 18 2
~яють 5 -2 8 -2 9 2 14 -3 16 6 18 5
~яємо 10 2 14 -2 16 2 18 2
~яєть 4 2 9 -2 14 16 18 -8
~ємо> 7 18 9 -2 14 -5 18 -3
~ємос 6 6 18 2
~єпро 1 10 16 -3 18 -2
~єтьс 0 2 2 9 4 5 6 5 10 -2 11 2 13 -4 14 2 16 -2 17 -2 18 -13
~ібна 4 3 7 -2 12 3 14 2 16 -2 17 3 18 2
~ібра 6 7 14 -2
~іває 6 6 18 2
~ідає 7 3 14 -2 15 6 16 -2
~ідва 2 -2 9 2 14 5 16 3 18 2
~ідда 0 4 18 4
~іде> 12 5
~ідем 10 4 16 2
~іди> 9 -2 16 8 17 9 18 -4
~ідка 4 3 18 2
~ідки 1 3 14 4 16 -3 18 2
~ідкл 0 -2 14 6 18 4
~ідкр 5 3 12 -2 15 2
~ідло 7 2 14 5 18 -2
~ідни 8 4
~ідно 9 3 10 2
~ідні 8 2 9 -2 14 4 15 -2 17 8 18 -3
~ідпа 6 -2 10 -2 13 3 14 6
~ідпи 18 4
~ідпо 4 3 7 5 14 -2 16 -2 18 2
~ідпу 1 -2 5 -2 12 -2 18 6
~ідті 9 2
~ідчи 8 -2 13 2 14 4 16 -2 18 2
~ідь> 4 3 7 5 9 -2 14 -2 18 2
~іді> 13 2
~ідів 1 4 17 3 18 -4
~ідіз 7 -2 8 6 14 2 16 3
~іждж 5 -2 6 -2 12 17 18 -6
~ізат 14 6 18 -2
~ізац 9 5 16 -2 17 5 18 -2
~ізд> 8 9 18 -2
~ізду 8 2 14 6 16 -3 18 4
~ізді 7 -2 8 2 16 6 18 -3
~ізни 14 4 18 5
~ізоч 12 2 14 -2 18 8
~ізь> 18 5
~іино 6 -5 10 2 14 8 18 -2
~ікає 4 2 7 -2 9 7 18 -2
~ікна 1 2 4 8 17 2 18 -3
~іла> 0 4 1 -2 10 9 15 3 18 -4
~ілас 1 3 13 -2 14 7 18 -3
~ілка 12 3
~ілки 6 7 14 -5 16 4
~ільк 14 2
~ільн 7 -2 8 -3 9 4 18 4
~іля> 0 3 3 2 5 -2 8 -2 10 4 12 -4 14 6 16 -2 18 2
~імен 16 -2 18 7
~імна 7 15 8 -3 9 -2 14 3 18 -4
~іни> 14 -2 16 10
~інит 2 6 9 3 10 2 12 2 14 -3
~інка 4 3
~іння 6 6 18 2
~інов 9 2 14 -2 18 3
~іншо 1 4 14 -2 16 -2 18 5
~іні> 5 15 12 -4 14 3 16 -3 18 -4
~іоск 14 -5 18 6
~ірва 6 2 7 3 8 3 9 -3
~іржа 7 -9 9 11
~ірка 18 4
~іскр 2 7 13 2 15 -6
~ісля 1 -2 6 -2 7 -8 9 3 14 8 15 6
~існу 9 20 10 -2 12 2 16 -2 18 -9
~істо 5 2 12 -2 14 3 18 3
~ість 1 24 10 -3 14 -2 16 -2 18 -8
~ісяц 1 2 7 -4 9 14 10 2 11 -2 14 -3
~ітаз 7 4 9 10 18 -6
~ітаю 8 3 12 2 14 -2 18 4
~іти> 9 2 14 -2 16 -4 18 11
~ітил 9 8
~ітла 1 6 10 2 18 -3
~ітле 10 6
~ітло 5 3 10 14 12 -2 14 -2 18 -4
~ітні 18 3
~іття 6 -2 16 21 18 -8
~іттє 1 10 16 -3 18 -2
~іть> 1 -3 5 15 7 -4 8 -2 9 2 10 -2 11 -2 12 -5 14 -5 15 15 16 12 17 -2 18 -13
~ітям 9 -3 11 3 17 3 18 2
~іфт> 5 -7 9 -2 10 -2 12 36 14 -3 15 -2 16 -2 18 -9
~іфта 4 2 5 25 10 5 12 -12 14 -3 16 -3 17 -2 18 -6
~іфті 5 7 10 -2 12 5 18 -2
~іхну 14 4 18 3
~іхта 10 8 18 -2
~іхто 11 5 14 -2 18 3
~іцял 14 3 16 -2 18 3
~ічил 18 3
~ічим 1 10 8 4 16 -5 18 -2
~ічог 13 2 18 6
~іше> 15 3 18 4
~ішен 16 4 18 2
~ішов 1 6 13 -3
~ішув 9 5
~іщит 2 -12 6 3 15 11
`;
