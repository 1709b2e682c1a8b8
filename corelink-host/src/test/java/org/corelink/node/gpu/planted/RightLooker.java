package org.corelink.node.gpu.planted;

import org.corelink.node.NodeState;

record RightLooker(NodeState state) {}
