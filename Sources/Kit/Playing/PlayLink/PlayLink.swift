// With LAB_PLAY=1, this target links the engine of `labs play` into the graders' program.
import LabPlay
