# Four figures of each client as bars. balancers.py sets the variables data and out. The first row is the rule, and the last one the oracle.
set datafile separator tab
set terminal svg size 640, 540 font "Helvetica,16" background "white"
set output out

columns = "3 2 4 7"
titles = "'failed messages, %' 'time (oracle = 1)' 'stored twice, %' 'uneven queues, %'"
colour(row) = row == 0 ? 0x00798c : row == STATS_records - 1 ? 0xd9dde2 : 0x8d96a3
unset border
unset tics
set key off
set style fill solid noborder

set multiplot layout 2, 2 margins screen 0.32, 0.99, 0.07, 0.93 spacing screen 0.02, 0.1
set label 2 "Simulated. Java's best of six settings is chosen for each scenario; no detector." at screen 0.5, 0.025 center font "Helvetica,14"
do for [i = 1:4] {
  c = int(word(columns, i))
  set autoscale
  stats data using c nooutput
  set xrange [0:1.3 * STATS_max]
  set yrange [STATS_records - 0.5:-0.5]
  set label 1 word(titles, i) at graph 0, 1.08 font "Helvetica:Bold,16"
  plot data using (0):0:(0):c:($0 - 0.36):($0 + 0.36):(colour($0)) with boxxyerror lc rgb variable, \
       data using c:0:c with labels left offset 0.4, 0, \
       data using (i % 2 ? 0 : NaN):0:1 with labels right offset -0.6, 0
  unset label 2
}
unset multiplot
